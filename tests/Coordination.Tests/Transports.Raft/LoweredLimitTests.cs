using System.Net;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Tests.Transports.Tcp;
using Coordination.Transports;
using Coordination.Transports.Raft;
using Coordination.Transports.Tcp.Server;

namespace Coordination.Tests.Transports.Raft;

/// <summary>A durable server is restarted with a lower limit, and a client sends its last write again.</summary>
public sealed class LoweredLimitTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-limit-").FullName;
    private ConnectResponse _session;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task A_transaction_that_is_done_gets_its_answer_and_a_new_one_is_refused()
    {
        Assert.Equal(ErrorCode.Ok, await CommitThreeAsync(xid: 1, limit: 3));

        Assert.Equal(ErrorCode.Ok, await CommitThreeAsync(xid: 1, limit: 2));
        Assert.Equal(ErrorCode.BadArguments, await CommitThreeAsync(xid: 2, limit: 2));
    }

    private async Task<ErrorCode> CommitThreeAsync(int xid, int limit)
    {
        await using RaftReplica replica = RaftReplica.Start(new RaftReplicaOptions
        {
            Directory = _directory,
            Limits = { MultiOperations = limit },
            ShutdownTimeout = TimeSpan.FromMinutes(1),
        });
        await using CoordinationServer server = CoordinationServer.Start(
            replica.Ensemble, new CoordinationServerOptions { EndPoint = new IPEndPoint(IPAddress.Loopback, 0) });
        await using RawClient client = await RawClient.DialAsync(server.EndPoint);
        var asked = new ConnectRequest(_session.Session, _session.Password, 40_000, Zxid.None, AcceptsReadOnly: false);
        _session = (await client.GreetAsync(new ConnectFrame(asked, Extension: WireExtension.Current))).Response;

        var set = new SetDataRequest("/", default, -1);
        await client.RequestAsync(xid, new MultiRequest([set, set, set]), WireDialect.Coordination);
        return (await client.ReadHeaderAsync()).Code;
    }
}
