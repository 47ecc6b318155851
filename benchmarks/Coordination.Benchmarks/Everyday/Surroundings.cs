namespace Coordination.Benchmarks.Everyday;

/// <summary>What an application has around its znodes, and a plain benchmark has not.</summary>
public enum Surroundings
{
    Plain,

    /// <summary>The client watches another subtree.</summary>
    Watch,

    /// <summary>The znodes are below a hard quota.</summary>
    Quota,

    /// <summary>Only their creator may use the znodes.</summary>
    Acl,
}
