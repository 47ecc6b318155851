using Coordination.Ensemble;
using Coordination.Ensemble.Connections;
using Coordination.Tests.Ensemble;
using Coordination.Tests.Threads;
using Coordination.Transports;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft;

/// <summary>A command keeps an ensemble for seconds, as the end of a session with a million znodes does.</summary>
public sealed class TickThreadTests
{
    [Fact]
    public async Task A_returning_member_is_confirmed_and_a_time_limit_ends_meanwhile()
    {
        TestScale.SkipIfQuick();
        if (OwnProcess.Told is [string folder])
        {
            KeepOneEnsemble(folder);
            return;
        }

        await OwnProcess.RunInDirectoryAsync(TestContext.Current.CancellationToken);
    }

    private static void KeepOneEnsemble(string folder)
    {
        RaftPeer[] members = LoopbackMembers.Make(3);
        RaftReplica[] replicas = [.. members.Select(member => Start(member.Id))];
        foreach (RaftReplica replica in replicas)
            WaitingThread.Wait(() => CoordinationClient.ConnectAsync(replica.Transport));
        WaitingThread.Wait(replicas[2].DisposeAsync);
        using var serves = new ManualResetEventSlim();
        ServingState busy = StateOf(replicas[0]);
        TimeProvider time = busy.Options.TimeProvider;

        lock (busy.Gate)
        {
            // The expiry of sessions and the heartbeats of clients wait like this.
            using var timer = new OwnTimer(OwnThread.Shared, _ => WaitForEnsemble(), null);
            timer.Change(TimeSpan.Zero, Timeout.InfiniteTimeSpan);

            RaftReplica returned = Start(3, new RecordingLogger { Told = OnLine });
            serves.Wait(TestContext.Current.CancellationToken);

            Assert.NotEqual(0, returned.Ensemble.SessionCount);
            Assert.False(WaitingThread.Wait(() => TimeLimit.TryWaitAsync(time, TimeSpan.Zero, static _ => { })));
        }

        void WaitForEnsemble() => busy.Gate.EnterScope().Dispose();

        void OnLine(int id)
        {
            if (id == Coordination.Ensemble.EventIds.EnsembleStarted)
                serves.Set();
        }

        RaftReplica Start(byte id, RecordingLogger? log = null) => RaftReplica.Start(new RaftReplicaOptions
        {
            Directory = Path.Combine(folder, $"{id}"),
            Replica = id,
            Peers = members,
            PeerSecret = "secret",
            LoggerFactory = log ?? new RecordingLogger(),
        });
    }

    private static ServingState StateOf(RaftReplica replica)
    {
        using ITransportConnection any = replica.Ensemble.Accept(new RecordingSink(), ConnectionOrigin.InProcess);
        return ((EnsembleConnection)any).State;
    }
}
