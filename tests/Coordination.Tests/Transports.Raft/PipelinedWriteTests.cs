using System.Net;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Tests.Transports.Tcp;
using Coordination.Transports;
using Coordination.Transports.Raft;
using Coordination.Transports.Tcp.Server;

namespace Coordination.Tests.Transports.Raft;

/// <summary>Sets and creations go from the receive buffer of a server straight into the log of its replica.</summary>
public sealed class PipelinedWriteTests : IDisposable
{
    private const int Rounds = 200;

    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-pipelined-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Theory]
    [InlineData(3, 1_000, false)]
    [InlineData(1_000, 3, false)]
    [InlineData(1_000, 1_000, false)]
    [InlineData(1_000, 1_000, true)]
    public async Task Requests_that_arrive_together_are_done_and_answered_in_order(
        int ofServer, int ofEnsemble, bool usesOwnThreads)
    {
        var options = new RaftReplicaOptions { Directory = _directory };
        options.Limits.Outstanding = ofEnsemble;
        options.Limits.DataBytes = 2 * Rounds;
        await using RaftReplica replica = RaftReplica.Start(options);
        await using CoordinationServer server = CoordinationServer.Start(replica.Ensemble, new()
        {
            EndPoint = new(IPAddress.Loopback, 0),
            MaxOutstanding = ofServer,
            UsesOwnThreads = usesOwnThreads,
        });
        await using RawClient raw = await RawClient.OpenAsync(server.EndPoint);
        using var frames = new JuteWriter();
        var expected = new List<ErrorCode>();
        for (int i = 0; i < Rounds; i++)
        {
            Add(new ExistsRequest($"/{i}"), ErrorCode.NoNode);
            Add(new CreateRequest($"/{i}", DataOf(i), Acl.Open, CreateMode.Persistent), ErrorCode.Ok);
            Add(new SetDataRequest($"/{i}", new byte[(2 * Rounds) + 1], -1), ErrorCode.BadArguments);
            Add(new SetDataRequest($"/{i}", DataOf(i), 1), ErrorCode.BadVersion);
            if (i % 7 == 0)
                Add(new SyncRequest("/"), ErrorCode.Ok);
            if (i % 2 == 0)
                Add(new SetDataRequest($"/{i}", DataOf(Rounds + i), 0), ErrorCode.Ok);
            Add(new GetDataRequest($"/{i}"), ErrorCode.Ok);
        }

        Task sending = raw.SendAsync(frames.WrittenMemory).AsTask();

        foreach ((int index, ErrorCode code) in expected.Index())
        {
            ReplyHeader header = await raw.ReadHeaderAsync();
            Assert.Equal((index + 1, code), (header.Xid, header.Code));
        }

        await sending;
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);
        for (int i = 0; i < Rounds; i++)
            Assert.Equal(DataOf(i % 2 == 0 ? Rounds + i : i), (await client.GetAsync($"/{i}")).Data.ToArray());

        void Add<T>(T request, ErrorCode code)
            where T : struct, IRequest
        {
            expected.Add(code);
            RequestEncoder.Write(frames, WireDialect.Apache, new RequestHeader(expected.Count, 0), request);
        }
    }

    private static byte[] DataOf(int number) => [.. Enumerable.Range(number, number).Select(i => (byte)i)];
}
