using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Coordination.Tests.Transports.Tcp.Server;
using Coordination.Tests.Transports.Tcp.Tls;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Storage;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Coordination.Tests.Transports.Raft;

public sealed class ReplicaDisposalTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-disposal-").FullName;
    private readonly RaftPeer[] _members = LoopbackMembers.Make(2);
    private readonly TaskCompletionSource _over = new();

    public void Dispose()
    {
        _over.TrySetResult();
        Directory.Delete(_directory, recursive: true);
    }

    [Fact]
    public async Task A_second_call_does_not_take_the_end_from_the_first()
    {
        await using RaftReplica first = Start(1), second = Start(2);
        await (await CoordinationClient.ConnectAsync(first.Transport)).DisposeAsync();
        RaftReplica leader = first.Ensemble.Mode == "leader" ? first : second;

        Task ending = leader.DisposeAsync().AsTask();
        bool hasReturned = leader.DisposeAsync().AsTask().IsCompleted;
        await ending;

        Assert.True(hasReturned);
        await using RaftReplica again = Start(leader == first ? (byte)1 : (byte)2);
    }

    [Fact]
    public async Task A_certificate_that_never_comes_does_not_keep_the_directory_even_if_the_warning_blocks()
    {
        TestScale.SkipIfQuick();
        using var log = new HeldLogger(EventIds.StoppedLate);
        using var authority = new TestAuthority();
        using X509Certificate2 certificate = authority.Issue("CN=Member", IPAddress.Loopback);
        using var other = new TcpListener(IPEndPoint.Parse(_members[1].Address));
        other.Start();
        bool hasStarted = false;
        var asked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        RaftReplica replica =
            Start(1, new PeerTlsOptions { Certificate = Fetch, Authorities = () => authority.Authorities }, log);
        (await other.AcceptSocketAsync(TestContext.Current.CancellationToken)).Dispose();
        Volatile.Write(ref hasStarted, true);
        await asked.Task.WaitAsync(TestContext.Current.CancellationToken);

        await replica.DisposeAsync();

        await log.IsHeld.WaitAsync(TestContext.Current.CancellationToken);
        await using RaftReplica again = Start(1);
        Assert.Null(again.Ensemble.Failure);

        X509Certificate2 Fetch()
        {
            if (Volatile.Read(ref hasStarted) && asked.TrySetResult())
                _over.Task.Wait(CancellationToken.None);
            return certificate;
        }
    }

    [Fact]
    public async Task A_logger_that_blocks_the_stop_lets_it_return_and_keeps_the_directory_meanwhile()
    {
        TestScale.SkipIfQuick();
        using var log = new HeldLogger(Coordination.Ensemble.EventIds.EnsembleStopped);

        await Start(1, log: log).DisposeAsync();

        await log.IsHeld.WaitAsync(TestContext.Current.CancellationToken);
        Assert.Equal(StorageFault.InUse, Assert.Throws<StorageException>(() => Start(1)).Fault);
        log.Release();
        await using RaftReplica again = await StartOnceReleasedAsync(1);
        Assert.Null(again.Ensemble.Failure);
    }

    private async Task<RaftReplica> StartOnceReleasedAsync(byte id)
    {
        while (true)
        {
            try
            {
                return Start(id);
            }
            catch (StorageException error) when (error.Fault == StorageFault.InUse)
            {
                TestContext.Current.CancellationToken.ThrowIfCancellationRequested();
                await Task.Yield();
            }
        }
    }

    private RaftReplica Start(byte id, PeerTlsOptions? tls = null, HeldLogger? log = null) => RaftReplica.Start(new()
    {
        Directory = Path.Combine(_directory, $"{id}"),
        Replica = id,
        Peers = _members,
        PeerTls = tls,
        LoggerFactory = (ILoggerFactory?)log ?? NullLoggerFactory.Instance,
    });
}
