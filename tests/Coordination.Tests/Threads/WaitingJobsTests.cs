using Coordination.DistributedLock;
using Coordination.Tests.Transports.Tcp;
using Coordination.Transports;
using Coordination.Transports.InMemory;
using Coordination.Transports.Tcp.Client;
using Coordination.Work;
using Medallion.Threading;

namespace Coordination.Tests.Threads;

/// <summary>Synchronous jobs take one lock in turn, many more of them than the pool has threads.</summary>
public sealed class WaitingJobsTests
{
    private const int Jobs = 5 * FullPool.Threads;
    private static readonly TimeSpan Long = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task All_threads_of_the_pool_may_wait_for_one_lock()
    {
        TestScale.SkipIfQuick();
        if (OwnProcess.Told is { } told)
        {
            FullPool.Bound();
            TakeInTurn(InMemoryEnsemble.Start().Transport);
            TakeInTurn(new TcpTransport(ConnectionString.Parse(told[0])));
            return;
        }

        await using TcpWorld world = TcpWorld.Start();
        await OwnProcess.RunAsync([$"{world.Server.EndPoint}"], TestContext.Current.CancellationToken);
    }

    private static void TakeInTurn(ITransport transport)
    {
        CoordinationClient client = WaitingThread.Wait(() => CoordinationClient.ConnectAsync(transport));
        IDistributedLockProvider locks = new CoordinationSynchronizationProvider(client);
        int inside = 0;
        int together = 0;
        RunJobs(() =>
        {
            using IDistributedSynchronizationHandle held = locks.AcquireLock("report", Long);
            together += Interlocked.Increment(ref inside) - 1;
            Interlocked.Decrement(ref inside);
        });
        Assert.Equal(0, together);

        int late = 0;
        using IDistributedSynchronizationHandle mine = locks.AcquireLock("report", Long);
        RunJobs(() =>
        {
            if (locks.TryAcquireLock("report", TimeSpan.FromMilliseconds(1)) is null)
                Interlocked.Increment(ref late);
        });
        Assert.Equal(Jobs, late);
    }

    private static void RunJobs(Action job)
    {
        var done = new CountdownEvent(Jobs); // Not disposed: a job may be late where the test has failed.
        for (int i = 0; i < Jobs; i++)
        {
            ThreadPool.QueueUserWorkItem(_ =>
            {
                job();
                done.Signal();
            });
        }

        done.Wait(TestContext.Current.CancellationToken);
    }
}
