using Coordination.Requests;
using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Tests.Ensemble;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A replica encodes a write before the tree judges it. An entry that nobody can read stops all.</summary>
public sealed class MalformedWriteTests
{
    [Theory, MemberData(nameof(MalformedRequestTests.Creations), MemberType = typeof(MalformedRequestTests))]
    public Task It_is_refused_as_in_memory_and_the_next_write_is_made(string fault, ErrorCode expected) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        world.Start(1);
        await world.PassAsync(100);
        await using var client = new BareConnection(simulation.TimeProvider);
        await client.ConnectAsync(world.TransportOf(1), default, TimeSpan.FromSeconds(40), Zxid.None);
        CreateRequest malformed = MalformedRequestTests.Malformed(fault);

        Assert.Equal(expected, (await client.SendAsync(malformed)).Code);
        Assert.Equal(expected, (await client.SendAsync(new MultiRequest([malformed]))).Code);

        var good = new CreateRequest("/good", default, Acl.Open, CreateMode.Persistent);
        Assert.Equal(ErrorCode.Ok, (await client.SendAsync(good)).Code);
        await world.StopAllAsync();
    });
}
