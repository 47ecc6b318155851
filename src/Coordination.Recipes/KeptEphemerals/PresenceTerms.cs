namespace Coordination.Recipes.KeptEphemerals;

/// <summary>Choices for a znode that is kept.</summary>
internal sealed class PresenceTerms
{
    /// <summary>Whether it waits while another process has the znode, instead of taking its place.</summary>
    public bool Yields { get; init; }

    /// <summary>
    /// Whether it takes a znode that it finds as its own if the present session owns that, and nothing else of this
    /// client claims it. An earlier process had the session then. Otherwise it replaces the znode.
    /// </summary>
    public bool Resumes { get; init; }

    /// <summary>Adds further writes to the transaction of every creation. Default: null, none.</summary>
    public Func<ICoordinationTransaction, CancellationToken, ValueTask>? Accompany { get; init; }

    /// <summary>Adds further writes to the transaction of every change of the data. Default: null, none.</summary>
    public ChangeCompanion? AccompanyChange { get; init; }
}
