namespace Coordination.Load.Comparisons;

/// <summary>The moment at which a <see cref="RestartComparison"/> kills a server.</summary>
internal enum KillMoment
{
    /// <summary>A few seconds after the last znode was created. A server can use them for a snapshot.</summary>
    AfterLull,

    /// <summary>As soon as the last znode was created.</summary>
    AfterFilling,

    /// <summary>After a full load of sets, at any point between two snapshots.</summary>
    AfterSets,
}
