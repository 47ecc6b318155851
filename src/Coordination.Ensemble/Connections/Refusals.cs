using Coordination.Ensemble.Internal;
using Coordination.Ensemble.Security;

namespace Coordination.Ensemble.Connections;

/// <summary>
/// Counts the clients that a limit has refused, until that is logged: at once for the first one, then once in a while.
/// Guarded by the ensemble's exclusion.
/// </summary>
internal sealed class Refusals(TimeProvider time)
{
    /// <summary>The most addresses that are counted separately. Further ones are counted together.</summary>
    private const int MostAddresses = 100;

    private readonly RareLine _line = new(time, RareLine.Usual);
    private readonly Dictionary<(string What, UInt128? Address), (long Most, long Count)> _refused = [];

    /// <summary>The third-party clients that were disconnected, because the log had no room for a write.</summary>
    public RareCount Writers { get; } = new(time);

    /// <summary>The clients that were disconnected, because the heap had no room for a request.</summary>
    public RareCount WithoutMemory { get; } = new(time);

    /// <summary>How often a replica has disconnected all its clients, because it could not serve them.</summary>
    public RareCount Suspensions { get; } = new(time);

    /// <summary>Counts a client that was refused at the limit of sessions.</summary>
    public void AddSession(long most) => Add(("sessions", null), most);

    /// <summary>Counts a client that was disconnected at a limit of watches or events.</summary>
    public void AddWatcher(string what, long most) => Add((what, null), most);

    /// <summary>
    /// Counts a refused connection: at the limit of its address, or at that of all if the address is null.
    /// </summary>
    public void AddConnection(UInt128? address, long most) => Add(("connections", address), most);

    /// <summary>
    /// Takes the refusals that are to be logged now: what there is too much of, the limit, and how many clients were
    /// refused.
    /// </summary>
    public void TakeDue(List<(string What, long Most, long Count)> into)
    {
        if (_refused.Count == 0 || !_line.IsDue(out _))
            return;
        foreach (((string what, UInt128? address), (long most, long count)) in _refused)
            into.Add((address is { } from ? $"{what} from {AddressText.Of(from)}" : what, most, count));
        _refused.Clear();
    }

    private void Add((string What, UInt128? Address) what, long most)
    {
        if (_refused.Count >= MostAddresses && !_refused.ContainsKey(what))
            what.Address = null;
        _refused[what] = (most, _refused.GetValueOrDefault(what).Count + 1);
    }
}
