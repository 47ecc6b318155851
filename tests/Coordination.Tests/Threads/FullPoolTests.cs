using System.Security.Cryptography.X509Certificates;
using Coordination.Recipes.Locks;
using Coordination.Tests.Transports.Tcp;
using Coordination.Tests.Transports.Tcp.Tls;
using Coordination.Transports;
using Coordination.Transports.InMemory;
using Coordination.Transports.Tcp.Client;
using Coordination.Transports.Tcp.Tls;
using Coordination.Work;

namespace Coordination.Tests.Threads;

/// <summary>The servers are in this process; the clients in another, whose thread pool is full.</summary>
public sealed class FullPoolTests
{
    // One session is to end soon. The others are to live on, also if the machine stands still for a moment.
    private static readonly TimeSpan Brief = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Lasting = TimeSpan.FromSeconds(10);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_session_lives_on_in_a_full_pool_and_each_of_its_leases_hears_of_its_end()
    {
        TestScale.SkipIfQuick();
        if (OwnProcess.Told is { } told)
        {
            LiveAndLose(new TcpTransport(ConnectionString.Parse(told[0])), Secure(told[1], told[2]));
            return;
        }

        using var authority = new TestAuthority();
        using X509Certificate2 certificate = authority.Issue("CN=server", System.Net.IPAddress.Loopback);
        await using TcpWorld plain = TcpWorld.Start();
        await using TcpWorld secure =
            TcpWorld.Start(options => options.Tls = new TlsServerOptions { Certificate = () => certificate });
        Task cut = CutWhenAskedAsync(plain, secure);

        await OwnProcess.RunAsync(
            [$"{plain.Server.EndPoint}", $"{secure.Server.EndPoint}", authority.Authorities[0].ExportCertificatePem()],
            Stop);

        await cut;
    }

    private static TcpTransport Secure(string server, string authority) => new(
        ConnectionString.Parse(server),
        new TcpClientOptions
        {
            Tls = new TlsClientOptions { Authorities = () => [X509Certificate2.CreateFromPem(authority)] },
        });

    private static async Task CutWhenAskedAsync(TcpWorld asked, TcpWorld cut)
    {
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(asked.Ensemble.Transport);
        await foreach (WatchEvent change in client.WatchAsync("/cut", options: null, Stop))
        {
            if (change.Type == WatchEventType.NodeCreated)
                break;
        }

        await cut.Server.DisposeAsync();
    }

    private static void LiveAndLose(TcpTransport plain, TcpTransport secure)
    {
        AnsweredTransport[] transports =
            [new(plain), new(secure), new(InMemoryEnsemble.Start().Transport)];
        CoordinationClient[] clients =
            [Connect(transports[0], Lasting), Connect(transports[1], Brief), Connect(transports[2], Lasting)];
        ICoordinationSession[] sessions = [.. clients.Select(client => client.Session)];
        long[] provenUntil = [.. sessions.Select(session => session.ValidUntil)];
        LockLease[] leases = [Lock(clients[1], "/a"), Lock(clients[1], "/b")];
        using var told = new CountdownEvent(leases.Length);
        int tester = Environment.CurrentManagedThreadId;
        foreach (LockLease lease in leases)
        {
            // Each waits for the others: told one after the other none would get through.
            lease.Lost.Register(() =>
            {
                told.Signal();
                if (Environment.CurrentManagedThreadId != tester) // Else a stall has ended the session already.
                    told.Wait(Stop);
            });
        }

        using var full = new FullPool();
        // Heartbeats: nobody else asks for anything.
        CountdownEvent[] heartbeats = [.. transports.Select(transport => transport.Expect(answers: 2))];
        Array.ForEach(heartbeats, heard => heard.Wait(Stop));

        // Dials, shakes hands and asks in the full pool.
        CoordinationClient late = Connect(secure, Lasting);
        WaitingThread.Wait(() => late.CreateAsync("/late"));
        WaitingThread.Wait(() => clients[0].CreateAsync("/cut"));

        told.Wait(Stop);
        Assert.All(leases, lease => Assert.False(lease.IsHeld));
        Assert.True(sessions[0].IsValid && sessions[2].IsValid);
        Assert.True(sessions[0].ValidUntil > provenUntil[0] && sessions[2].ValidUntil > provenUntil[2]);
        Assert.True(full.IsFull);
    }

    private static CoordinationClient Connect(ITransport transport, TimeSpan session) => WaitingThread.Wait(() =>
        CoordinationClient.ConnectAsync(transport, new CoordinationClientOptions { SessionTimeout = session }));

    private static LockLease Lock(CoordinationClient client, ZPath path) =>
        WaitingThread.Wait(() => client.Lock(path).AcquireAsync());
}
