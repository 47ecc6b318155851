using System.Net;
using System.Text;
using Coordination.Ensemble;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Tests.Tree;
using Coordination.Tests.Tree.Znodes;
using Coordination.Transports;
using Coordination.Transports.InMemory;
using Coordination.Transports.Tcp.Server;
using Coordination.Tree;

namespace Coordination.Tests.Transports.Tcp.Server;

public sealed class ComingFramesTests
{
    [Theory]
    [InlineData(WireDialect.Apache, true, "/get /set /exists /list")]
    [InlineData(WireDialect.Coordination, true, "/get /set /exists /list")]
    [InlineData(WireDialect.Apache, false, "/get /exists /list")]
    public void The_paths_of_complete_frames_are_found(WireDialect dialect, bool withSets, string expected)
    {
        byte[] received = Frames(dialect)[..^1];
        var paths = new Range[ComingFrames.Most];

        int count = ComingFrames.FindPaths(received, dialect, withSets, paths, out int frames);

        Assert.Equal(expected.Split(' '), paths[..count].Select(path => Encoding.UTF8.GetString(received[path])));
        Assert.Equal(7, frames);
    }

    [Fact]
    public void No_more_frames_are_looked_at_than_there_is_room_for()
    {
        int count = ComingFrames.FindPaths(
            Frames(WireDialect.Apache), WireDialect.Apache, withSets: true, new Range[3], out int frames);

        Assert.Equal((2, 3), (count, frames));
    }

    [Fact]
    public void After_a_first_frame_without_a_path_no_others_are_looked_at()
    {
        using var writer = new JuteWriter();
        RequestEncoder.Write(writer, WireDialect.Apache, new RequestHeader(1, 0), Orderer.NewCreate("/create"));
        writer.WriteRaw(Frames(WireDialect.Apache));

        int count = ComingFrames.FindPaths(
            writer.WrittenSpan, WireDialect.Apache, withSets: true, new Range[3], out int frames);

        Assert.Equal((0, 1), (count, frames));
    }

    [Fact]
    public void Damaged_frames_yield_only_paths_within_the_received_bytes() =>
        Cases.ForAll(2_000, (int seed, bool isApache) =>
        {
            WireDialect dialect = isApache ? WireDialect.Apache : WireDialect.Coordination;
            var random = new Random(seed);
            byte[] received = Frames(dialect);
            for (int damages = random.Next(1, 4); damages > 0; damages--)
                received[random.Next(received.Length)] = (byte)random.Next(256);
            received = received[..random.Next(received.Length)];
            var paths = new Range[ComingFrames.Most];

            int count = ComingFrames.FindPaths(received, dialect, withSets: true, paths, out _);

            Assert.All(paths[..count], path => Assert.InRange(path.End.Value, path.Start.Value + 1, received.Length));
        });

    [Fact]
    public async Task Requests_from_all_over_a_large_tree_get_their_answers_in_order()
    {
        const int Count = 4 * ComingFrames.Most;
        ZnodeTree tree = LookAheadTests.Large(out string[] paths).Tree;
        await using var ensemble = new CoordinationEnsemble(tree, new VolatileLog(TimeProvider.System, tree.LastZxid));
        await using CoordinationServer server = CoordinationServer.Start(
            ensemble, new CoordinationServerOptions { EndPoint = new IPEndPoint(IPAddress.Loopback, 0) });
        await using RawClient raw = await RawClient.OpenAsync(server.EndPoint);
        using var writer = new JuteWriter();
        string[] odd = ["/none", "/é", "/" + new string('x', 1_000), "/z1/none"];
        for (int xid = 1; xid <= Count; xid++)
        {
            var get = new GetDataRequest(xid % 10 == 0 ? odd[xid / 10 % odd.Length] : paths[^xid]);
            RequestEncoder.Write(writer, WireDialect.Apache, new RequestHeader(xid, 0), get);
        }

        await raw.SendAsync(writer.WrittenMemory);

        for (int xid = 1; xid <= Count; xid++)
        {
            ReplyHeader header = await raw.ReadHeaderAsync();
            Assert.Equal((xid, xid % 10 == 0 ? ErrorCode.NoNode : ErrorCode.Ok), (header.Xid, header.Code));
        }

        // How many come together depends on the network.
        Assert.InRange(tree.LookAhead.Arrivals, 1, long.MaxValue);
    }

    private static byte[] Frames(WireDialect dialect)
    {
        using var writer = new JuteWriter();
        var header = new RequestHeader(1, 0);
        RequestEncoder.Write(writer, dialect, header, new GetDataRequest("/get"));
        RequestEncoder.Write(writer, dialect, header, new PingRequest());
        RequestEncoder.Write(writer, dialect, header, new SetDataRequest("/set", new byte[9], -1));
        RequestEncoder.Write(writer, dialect, header, new ExistsRequest("/exists"));
        RequestEncoder.Write(writer, dialect, header, Orderer.NewCreate("/create"));
        RequestEncoder.Write(writer, dialect, header, new DeleteRequest("/delete", -1));
        RequestEncoder.Write(writer, dialect, header, new GetChildrenRequest("/list"));
        RequestEncoder.Write(writer, dialect, header, new GetDataRequest("/last"));
        return writer.WrittenSpan.ToArray();
    }
}
