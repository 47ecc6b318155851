using System.Net;
using System.Net.Sockets;
using Coordination.Transports.Tcp.Client;
using Coordination.Work;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Tcp.Client;

public sealed class HostLookupsTests
{
    private readonly Resolver _dns = new();
    private readonly FakeTimeProvider _time = new();
    private readonly HostLookups _lookups;

    public HostLookupsTests() => _lookups = new HostLookups(_dns, _time, _dns.Resolve, grace: TimeSpan.Zero);

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    [Fact]
    public void A_lookup_without_an_answer_holds_nobody_up_and_a_later_attempt_has_its_result()
    {
        _dns.IsSilent = true;

        SocketException late = Assert.Throws<SocketException>(() => _lookups.Find("far", TimeSpan.Zero, Cancelled));
        Assert.Throws<SocketException>(() => _lookups.Find("far", TimeSpan.Zero, Cancelled));
        Assert.Single(_dns.Waiting).Execute();

        Assert.Equal(_dns.Address, Find());
        Assert.Equal("the name 'far' was not resolved within 0 s; the DNS server may be away", late.Message);
    }

    [Fact]
    public void A_late_denial_is_the_reason_of_the_next_attempts_until_DNS_is_away()
    {
        (_dns.Fault, _dns.IsSilent) = (SocketError.HostNotFound, true);
        _lookups.Prepare("far");
        Assert.Single(_dns.Waiting).Execute();

        SocketException next = Assert.Throws<SocketException>(() => _lookups.Find("far", TimeSpan.Zero, Cancelled));

        Assert.Equal(SocketError.HostNotFound, next.SocketErrorCode);
        _dns.Fault = SocketError.TryAgain;
        _dns.Waiting[^1].Execute();
        next = Assert.Throws<SocketException>(() => _lookups.Find("far", TimeSpan.Zero, Cancelled));
        Assert.Equal(SocketError.TryAgain, next.SocketErrorCode);
    }

    [Fact]
    public void The_wait_for_a_fresh_answer_does_not_begin_again_with_each_attempt()
    {
        TimeSpan grace = TimeSpan.FromDays(1);
        var lookups = new HostLookups(_dns, _time, _dns.Resolve, grace);
        lookups.Prepare("far");
        _dns.IsSilent = true;
        Assert.Throws<OperationCanceledException>(() => lookups.Find("far", grace, new CancellationToken(true)));

        _time.Advance(grace);

        Assert.Equal([_dns.Address], lookups.Find("far", grace, Cancelled));
    }

    [Fact]
    public void A_fresh_answer_replaces_the_last_one()
    {
        Find();
        _dns.Address = IPAddress.IPv6Loopback;

        Assert.Equal(IPAddress.IPv6Loopback, Find());
    }

    [Fact]
    public void A_name_that_is_unknown_loses_its_last_answer_and_is_looked_up_again()
    {
        Find();

        foreach (SocketError fault in (SocketError[])[SocketError.HostNotFound, SocketError.TryAgain])
        {
            _dns.Fault = fault;
            Assert.Equal(fault, Assert.Throws<SocketException>(Find).SocketErrorCode);
        }

        _dns.Fault = null;
        Assert.Equal(_dns.Address, Find());
    }

    [Theory, InlineData(false), InlineData(true)]
    public void A_client_finds_all_its_servers_while_DNS_is_away(bool isSilent)
    {
        HostAddress[] servers = [new("first", 1), new("second", 2)];
        var addresses = new ServerAddresses(servers, _lookups);
        addresses.Find(servers[0], Cancelled);

        (_dns.Fault, _dns.IsSilent) = (SocketError.TryAgain, isSilent);

        Assert.All(servers, server => Assert.Equal(
            new IPEndPoint(_dns.Address, server.Port), Assert.Single(addresses.Find(server, Cancelled))));
    }

    private IPAddress Find() => Assert.Single(_lookups.Find("far", Timeout.InfiniteTimeSpan, Cancelled));

    /// <summary>Answers at once, unless it is silent.</summary>
    private sealed class Resolver : IWorkScheduler
    {
        public IPAddress Address { get; set; } = IPAddress.Loopback;

        public SocketError? Fault { get; set; }

        public bool IsSilent { get; set; }

        public List<IThreadPoolWorkItem> Waiting { get; } = [];

        public IPAddress[] Resolve(string _) => Fault is { } fault ? throw new SocketException((int)fault) : [Address];

        public void Post(IThreadPoolWorkItem item)
        {
            if (IsSilent)
                Waiting.Add(item);
            else
                item.Execute();
        }
    }
}
