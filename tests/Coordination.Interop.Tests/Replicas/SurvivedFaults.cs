namespace Coordination.Interop.Tests.Replicas;

/// <summary>What was done to a cluster how often, and the longest times without a write and until all served.</summary>
internal sealed class SurvivedFaults
{
    private readonly SortedDictionary<string, Deeds> _done = new(StringComparer.Ordinal);

    public void Add(string name, TimeSpan lasted, TimeSpan pause, TimeSpan recovery) =>
        _done[name] = _done.GetValueOrDefault(name).Add(lasted, pause, recovery);

    public override string ToString() => $"{_done.Values.Sum(deeds => deeds.Times)} faults survived:"
        + string.Concat(_done.Select(done => $"\n  {done.Key}: {done.Value}"));

    private readonly record struct Deeds(int Times, TimeSpan Lasted, TimeSpan Pause, TimeSpan Recovery)
    {
        public Deeds Add(TimeSpan lasted, TimeSpan pause, TimeSpan recovery) => new(
            Times + 1,
            Lasted + lasted,
            pause > Pause ? pause : Pause,
            recovery > Recovery ? recovery : Recovery);

        public override string ToString() =>
            $"{Times} times, {Lasted.TotalSeconds:0} s; at worst none written for {Pause.TotalSeconds:0.00} s, "
            + $"all serve {Recovery.TotalSeconds:0.00} s later";
    }
}
