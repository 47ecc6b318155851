using Coordination.Interop.Tests.ZooKeeper;

namespace Coordination.Interop.Tests.Ensembles;

/// <summary>
/// Holds back and cuts what the members of an ensemble say to each other, one member after the other.
/// </summary>
internal sealed class QuorumHavoc(ZooKeeperEnsemble ensemble, int seed)
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(200);

    private readonly Random _random = new(seed);
    private int _stalls;
    private int _cuts;

    /// <summary>What was done.</summary>
    public string Report => $"members unheard by the others {_stalls} times, cut off {_cuts} times";

    /// <summary>One deed after the other until it is to end; in the end all members can speak.</summary>
    public async Task RageAsync(Task ending)
    {
        using var timer = new PeriodicTimer(Tick, TimeProvider.System);
        while (!ending.IsCompleted)
        {
            int victim = await ChooseAsync();
            if (_random.Next(3) > 0)
            {
                _stalls++;
                ensemble.Links.Stall(victim);
            }
            else
            {
                _cuts++;
                ensemble.Links.Cut(victim);
            }

            await WaitAsync(timer, _random.Next(10, 50), ending);
            ensemble.Links.Heal(victim);
            await WaitAsync(timer, _random.Next(10, 30), ending);
        }
    }

    /// <summary>Two times of three a follower, whose clients do not notice; else whoever it hits.</summary>
    private async Task<int> ChooseAsync()
    {
        int any = _random.Next(ensemble.Members.Count);
        if (_random.Next(3) == 0)
            return any;
        for (int i = 0; i < ensemble.Members.Count; i++)
        {
            ZooKeeperServer member = ensemble.Members[(any + i) % ensemble.Members.Count];
            if (await member.FollowsAsync())
                return (any + i) % ensemble.Members.Count;
        }

        return any; // Nobody follows while a leader is elected.
    }

    private static async Task WaitAsync(PeriodicTimer timer, int ticks, Task ending)
    {
        for (int i = 0; i < ticks && !ending.IsCompleted; i++)
            await timer.WaitForNextTickAsync();
    }
}
