using Coordination.Requests;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Interop.Tests.Tcp;

/// <summary>What a real ZooKeeper cannot take, or our client cannot read, ends one call: all others go on.</summary>
public sealed class UnanswerableCallTests(RealZooKeeper real) : IClassFixture<RealZooKeeper>
{
    [Fact]
    public async Task A_write_above_jute_maxbuffer_is_unknown_and_reads_go_on()
    {
        await using CoordinationClient client = await ConnectAsync(o => o.MaxRequestBytes = 8 << 20);
        await client.CreateAsync("/written");

        ValueTask<Stat> large = client.SetAsync("/written", new byte[2 << 20]);
        ValueTask<ZNode> behind = client.GetAsync("/written");

        await Assert.ThrowsAsync<OutcomeUnknownException>(async () => await large);
        Assert.Equal(0, (await behind).Stat.Version);
    }

    [Fact]
    public async Task A_read_above_jute_maxbuffer_fails_and_those_behind_it_are_answered()
    {
        await using CoordinationClient client = await ConnectAsync(o => o.MaxRequestBytes = 8 << 20);
        await client.CreateAsync("/read");
        IRequest[] reads = [.. Enumerable.Repeat<IRequest>(new GetDataRequest("/read"), 100_000)];

        ValueTask<IReadOnlyList<OperationResult>> large = client.ReadManyAsync(reads);
        ValueTask<ZNode> behind = client.GetAsync("/read");

        RequestRejectedException error = await Assert.ThrowsAsync<RequestRejectedException>(async () => await large);
        Assert.Equal(ErrorCode.ConnectionLoss, error.Code);
        Assert.Equal(0, (await behind).Stat.Version);
    }

    [Fact]
    public async Task An_answer_above_the_client_s_limit_fails_its_call_and_the_connection_stays()
    {
        await using CoordinationClient writer = await ConnectAsync();
        await writer.CreateAsync("/answered", new byte[500_000]);
        await using CoordinationClient client = await ConnectAsync(o => o.MaxAnswerBytes = 100_000);
        await client.CreateAsync("/mine", mode: CreateMode.Ephemeral);

        RequestRejectedException error =
            await Assert.ThrowsAsync<RequestRejectedException>(async () => await client.GetAsync("/answered"));

        Assert.Contains("500,088 bytes", error.Message, StringComparison.Ordinal);
        Assert.Equal(client.Session.Id, (await client.ExistsAsync("/mine"))?.EphemeralOwner);
    }

    [Fact]
    public async Task An_identity_that_Java_writes_in_its_own_way_is_read_and_can_be_set_again()
    {
        await using CoordinationClient client = await ConnectAsync();
        Acl[] acl = [new(Permissions.All, new AuthId("digest", "user\U0001F600:hash")), .. Acl.Open];
        await client.CreateAsync("/acl", options: new CreateOptions { Acl = acl });

        GetAclResponse first = await client.GetAclAsync("/acl");
        await client.SetAclAsync("/acl", first.Acl);
        GetAclResponse second = await client.GetAclAsync("/acl");

        Assert.Equal(acl, first.Acl);
        Assert.Equal(acl, second.Acl);
    }

    private ValueTask<CoordinationClient> ConnectAsync(Action<TcpClientOptions>? configure = null)
    {
        var options = new TcpClientOptions();
        configure?.Invoke(options);
        return CoordinationClient.ConnectAsync(
            new TcpTransport(ConnectionString.Parse(real.ConnectString), options), RealZooKeeper.Patient);
    }
}
