using Coordination.Ensemble.Connections;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Tree;
using Coordination.Tree.Security;

namespace Coordination.Ensemble.Requests;

/// <summary>
/// A client's change of the members (<c>PrepRequestProcessor</c>, reconfig). The replica carries it out, which takes a
/// while. Later requests of the connection wait. The answer is the new data of <c>/zookeeper/config</c>.
/// </summary>
internal sealed partial class Reconfiguration : IThreadPoolWorkItem
{
    /// <summary>
    /// The change may take one sixth of the client's time-out. The client hears nothing in the meantime, and gives up a
    /// connection that is silent for a third of its time-out.
    /// </summary>
    private const int PartOfTimeout = 6;

    private static readonly ZPath Config = ZPath.Parse(ReservedPaths.Config);
    private static readonly Identities Super = Identities.Anonymous.With(new AuthId(Identities.SuperScheme, ""));

    private readonly EnsembleConnection _connection;
    private readonly ReconfigRequest _request;
    private readonly int _xid;
    private readonly TimeSpan _patience;

    private Reconfiguration(EnsembleConnection connection, in ReconfigRequest request, int xid)
    {
        (_connection, _request, _xid) = (connection, request, xid);
        _patience = TimeSpan.FromMilliseconds(
            connection.Session!.TimeoutMs / (double)PartOfTimeout); // Not null: requests are taken while it is open.
    }

    private ServingState State => _connection.State;

    /// <summary>
    /// The error for a client without permission to change the members; <see cref="ErrorCode.Ok"/> if it has that.
    /// </summary>
    public static ErrorCode Check(EnsembleConnection connection)
    {
        if (connection.State.Reconfigure is null)
            return ErrorCode.ReconfigDisabled;
        if (connection.IsReadOnly)
            return ErrorCode.NotReadOnly;
        connection.State.Tree.Read(SessionId.None, Super, new GetAclRequest(Config), out GetAclResponse? config);
        return AclRules.Allows(config!.Acl, Permissions.Write, connection.Caller) // Not null: every tree has it.
            ? ErrorCode.Ok
            : ErrorCode.NoAuth;
    }

    /// <summary>Begins; false if it is refused.</summary>
    public static bool TryPost(EnsembleConnection connection, in ReconfigRequest request, int xid)
    {
        if (Check(connection) != ErrorCode.Ok)
            return false;
        connection.State.PostLater(connection.State.Scheduler, new Reconfiguration(connection, request, xid));
        return true;
    }

    /// <summary>Writes the members into the tree, unless they are there.</summary>
    public static void Publish(ServingState state, ReadOnlyMemory<byte> members)
    {
        GetDataResponse known = Read(state);
        if (known.Data.Span.SequenceEqual(members.Span))
            return;

        // Only on the version that was read: an earlier leader may be writing them too.
        var request = new SetDataRequest(Config, members, known.Stat.Version);
        state.TryPropose(ServingState.CommandOf(request) with { Caller = Super });
    }

    public static GetDataResponse Read(ServingState state)
    {
        state.Tree.Read(SessionId.None, Super, new GetDataRequest(Config, Watch: false), out GetDataResponse? config);
        return config!; // Not null: every tree has it.
    }

    void IThreadPoolWorkItem.Execute() => _ = RunAsync();

    private async Task RunAsync()
    {
        (ErrorCode code, string? reason) = await ChangeAsync().ConfigureAwait(false);
        EnsembleConnection? woken;
        lock (State.Gate)
        {
            if (_connection.Phase == ConnectionPhase.Open)
            {
                Response? body = code == ErrorCode.Ok ? Read(State) : RefusalReason.Tell(reason);
                _connection.Requests.OnDone(_xid, new Answer<Response>(State.Tree.LastZxid, code, body));
            }

            woken = State.TakeWoken();
        }

        State.Wake(woken);
    }

    /// <summary>Has the replica make the change. Whatever it throws, the client gets an answer.</summary>
    private async ValueTask<(ErrorCode Code, string? Reason)> ChangeAsync()
    {
        try
        {
            // Not null: it was there, and stays.
            return await State.Reconfigure!(_request, _patience).ConfigureAwait(false);
        }
        catch (Exception error)
        {
            // Nobody knows how far it came, so the client is told that the outcome is unknown.
            Log.Failed(State.Logger, error);
            return (ErrorCode.ConnectionLoss, null);
        }
    }
}
