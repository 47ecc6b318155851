using System.Net;
using System.Net.Sockets;
using Coordination.Transports.Raft.Peers;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Peers;

public sealed class HostLookupsTests
{
    [Fact]
    public void A_lookup_without_an_answer_holds_nobody_up_and_a_later_attempt_has_its_result()
    {
        var threads = new LaterThreads();
        int asked = 0;
        var lookups = new HostLookups(threads, TimeSpan.Zero, _ =>
        {
            asked++;
            return [IPAddress.Loopback];
        });

        SocketException late = Assert.Throws<SocketException>(() => lookups.Find("far"));
        Assert.Throws<SocketException>(() => lookups.Find("far"));
        threads.Run();

        Assert.Equal(IPAddress.Loopback, Assert.Single(lookups.Find("far")));
        Assert.Equal(1, asked);
        Assert.Equal("the name 'far' was not resolved within 0 s; the DNS server may be away", late.Message);
    }

    [Fact]
    public void A_name_that_is_unknown_is_looked_up_again()
    {
        var threads = new LaterThreads();
        var lookups = new HostLookups(
            threads, TimeSpan.Zero, static _ => throw new SocketException((int)SocketError.HostNotFound));

        for (int attempt = 0; attempt < 2; attempt++)
        {
            Assert.Throws<SocketException>(() => lookups.Find("nobody"));
            Assert.Equal(1, threads.Run());
            SocketException error = Assert.Throws<SocketException>(() => lookups.Find("nobody"));
            Assert.Equal(SocketError.HostNotFound, error.SocketErrorCode);
        }
    }

    [Fact]
    public void The_last_answer_is_used_while_the_server_is_away_but_not_after_it_has_denied_the_name()
    {
        var threads = new LaterThreads();
        SocketError? fault = null;
        var lookups = new HostLookups(
            threads, TimeSpan.Zero, _ => fault is null ? [IPAddress.Loopback] : throw new SocketException((int)fault));
        Assert.Throws<SocketException>(() => lookups.Find("far"));
        threads.Run();
        IPAddress[] known = lookups.Find("far");

        Assert.Equal(known, lookups.Find("far"));
        fault = SocketError.TryAgain;
        threads.Run();
        Assert.Equal(known, lookups.Find("far"));

        Assert.Equal(known, lookups.Find("far"));
        fault = SocketError.HostNotFound;
        threads.Run();
        Assert.Equal(fault, Assert.Throws<SocketException>(() => lookups.Find("far")).SocketErrorCode);
        Assert.Throws<SocketException>(() => lookups.Find("far"));
    }

    private sealed class LaterThreads : IWorkScheduler
    {
        private readonly Queue<IThreadPoolWorkItem> _posted = new();

        public void Post(IThreadPoolWorkItem item) => _posted.Enqueue(item);

        /// <summary>Runs what was posted; returns how much it was.</summary>
        public int Run()
        {
            int count = 0;
            for (; _posted.TryDequeue(out IThreadPoolWorkItem? item); count++)
                item.Execute();
            return count;
        }
    }
}
