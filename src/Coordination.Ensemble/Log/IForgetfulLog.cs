namespace Coordination.Ensemble;

/// <summary>
/// A log that keeps no command and no request after <see cref="ICommandLog.TryOrder"/>. It orders at once, or keeps
/// their bytes. So the ensemble may use the object of a request again, and the data of a request may be lent.
/// </summary>
internal interface IForgetfulLog : ICommandLog
{
    /// <summary>The clock for the times of its commands.</summary>
    CommandClock Clock { get; }
}
