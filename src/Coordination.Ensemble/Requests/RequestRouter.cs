using System.Runtime.CompilerServices;
using Coordination.Ensemble.Connections;
using Coordination.Ensemble.Watches;
using Coordination.Internal;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Tree.Commands;
using Coordination.Tree.Operations;
using Coordination.Tree.Security;
using Coordination.Tree.Watches;

namespace Coordination.Ensemble.Requests;

/// <summary>
/// Brings a request to the code that answers it. Each request type is compiled separately, so the branches on the type
/// cost nothing, and only a command for the log needs an object: see <see cref="CommandBodies"/>.
/// </summary>
internal static class RequestRouter
{
    /// <summary>Answers a request; false if the answer comes from the log later.</summary>
    public static bool TryAnswer<T>(
        EnsembleConnection connection, in RequestHeader header, in T request, out Answer<Response> answer)
        where T : struct, IRequest
    {
        if (RequestKind.IsWrite<T>())
            return TryWrite(connection, header, request, out answer);

        ServingState state = connection.State;
        state.Counters.Reads++;
        if (typeof(T) == typeof(PingRequest))
            state.Counters.Pings++;
        ErrorCode code = Read(connection, request, out Response? body);
        if (code == ErrorCode.MarshallingError)
            body ??= LongAnswer.Refuse(connection, request);
        answer = new Answer<Response>(state.Tree.LastZxid, code, body);
        return true;
    }

    /// <summary>Makes the command of a write.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Command CommandOf(EnsembleConnection connection, in RequestHeader header, IRequest write) => new(
        default,
        0,
        connection.Session!.Id, // Not null: requests are taken while it is open.
        connection.Session.Attach,
        // Third-party clients restart their xids on every connection, so an xid cannot identify a retry.
        connection.RemembersAnswers ? header.Xid : 0,
        header.AckedXid,
        connection.Caller,
        write);

    /// <summary>
    /// Finds the answer to a write that was sent again and is done already. A refusal would say that it did not happen.
    /// The writes of older connections are applied by now, or never will be, as the session stands on this connection.
    /// </summary>
    public static bool TryFindAnswer(EnsembleConnection connection, int xid, out Answer<Response> answer)
    {
        answer = default;
        return connection.RemembersAnswers && !PlantedBugs.IsOn(PlantedBugs.RefusesWhatIsDone)
            && connection.State.Tree.TryFindAnswer(connection.Session!.Id, xid, out answer); // Not null: as above.
    }

    private static bool TryWrite<T>(
        EnsembleConnection connection, in RequestHeader header, in T request, out Answer<Response> answer)
        where T : struct, IRequest
    {
        ServingState state = connection.State;
        if (connection.IsReadOnly)
        {
            answer = typeof(T) == typeof(CloseSessionRequest)
                ? new Answer<Response>(state.Tree.LastZxid, ErrorCode.Ok, EmptyResponse.Instance)
                : new Answer<Response>(state.Tree.LastZxid, ErrorCode.NotReadOnly, null);
            return true;
        }

        if (!state.OrdersAtOnce && TryFindAnswer(connection, header.Xid, out answer))
            return true;

        if (!IsAllowed(state.Rules, connection.Caller, request))
        {
            answer = new Answer<Response>(
                state.Tree.LastZxid, ErrorCode.BadArguments,
                RefusalReason.Find(state.Options.Limits, connection.Caller, request));
            return true;
        }

        Command command = CommandOf(connection, header, state.Bodies.Take(request));
        bool isAnswered = state.OrdersAtOnce
            ? state.TryCommit(command, connection, out answer)
            : TryRefuse(connection, header.Xid, command, out answer);
        state.Bodies.Release<T>();
        return isAnswered;
    }

    /// <summary>
    /// Hands a write to a log that orders later; true if it is refused. If the log has no room, a third-party client is
    /// disconnected instead: the code of that refusal ends the connection thread of kazoo 2.8.
    /// </summary>
    private static bool TryRefuse(
        EnsembleConnection connection, int xid, in Command command, out Answer<Response> answer)
    {
        ServingState state = connection.State;
        long bytes = RequestRules.SizeOf(command.Body);
        if (command.Body is not CloseSessionRequest && state.Rules.FindTooLong(bytes, command.Caller) is { } reason)
        {
            answer = new Answer<Response>(state.Tree.LastZxid, ErrorCode.BadArguments, reason);
            return true;
        }

        bool endsSession = command.Body is CloseSessionRequest;
        bool isBusy = state.Log.IsBusy
            && (bytes > EnsembleLimits.SmallWriteBytes || connection.Requests.HasWritesInLog || !state.Log.HasReserve);
        answer = isBusy ? new Answer<Response>(state.Tree.LastZxid, ErrorCode.ThrottledOp, null) : default;
        if (isBusy && endsSession)
            connection.CloseAndEndSoon();
        else if (isBusy && !connection.RemembersAnswers)
            SendAway(connection);
        if (isBusy)
            return connection.Phase != ConnectionPhase.Closed;
        var write = new LoggedWrite(connection, xid, endsSession) { Bytes = bytes };
        state.Log.TryOrder(command, write, out _, out _); // It reads lists of the application, which may throw.
        connection.Requests.Await(write);
        return false;
    }

    /// <summary>Disconnects a third-party client, because the log has no room for its request.</summary>
    public static void SendAway(EnsembleConnection writer)
    {
        writer.State.Refusals.Writers.Add();
        writer.Close(CloseReason.Disconnected);
    }

    private static bool IsAllowed<T>(RequestRules rules, Identities caller, in T request)
    {
        // The cast through object disappears when T is compiled, and boxes nothing. It is not null: a struct.
        if (typeof(T) == typeof(SetDataRequest))
            return rules.Allows((SetDataRequest)(object)request!);
        if (typeof(T) == typeof(CreateRequest))
            return rules.Allows((CreateRequest)(object)request!, caller);
        if (typeof(T) == typeof(DeleteRequest))
            return rules.AllowsWriting(((DeleteRequest)(object)request!).Path);
        if (typeof(T) == typeof(SetAclRequest))
            return rules.Allows((SetAclRequest)(object)request!, caller);
        if (typeof(T) == typeof(MultiRequest))
            return rules.AllowsOperations(((MultiRequest)(object)request!).Operations, caller);
        if (typeof(T) == typeof(CheckVersionRequest))
            return rules.AllowsWriting(((CheckVersionRequest)(object)request!).Path);
        return true;
    }

    private static ErrorCode Read<T>(EnsembleConnection connection, in T request, out Response? body)
        where T : struct, IRequest
    {
        if (typeof(T) == typeof(GetDataRequest))
        {
            var get = (GetDataRequest)(object)request;
            return Read<GetDataRequest, GetDataResponse>(
                connection, get, get.Path, WatchKinds.Data, get.Watch, out body);
        }

        if (typeof(T) == typeof(ExistsRequest))
        {
            var exists = (ExistsRequest)(object)request;
            return Read<ExistsRequest, ExistsResponse>(
                connection, exists, exists.Path, WatchKinds.Data, exists.Watch, out body);
        }

        if (typeof(T) == typeof(GetChildrenRequest))
        {
            GetChildrenRequest list =
                (GetChildrenRequest)(object)request with { MostAnswerBytes = connection.MostAnswerBytes };
            return Read<GetChildrenRequest, GetChildrenResponse>(
                connection, list, list.Path, WatchKinds.Child, list.Watch, out body);
        }

        if (typeof(T) == typeof(GetAclRequest))
        {
            var acl = (GetAclRequest)(object)request;
            return Read<GetAclRequest, GetAclResponse>(connection, acl, acl.Path, out body);
        }

        if (typeof(T) == typeof(GetAllChildrenNumberRequest))
        {
            var count = (GetAllChildrenNumberRequest)(object)request;
            return Read<GetAllChildrenNumberRequest, GetAllChildrenNumberResponse>(
                connection, count, count.Path, out body);
        }

        if (typeof(T) == typeof(GetEphemeralsRequest))
        {
            return ListOwn(connection, (GetEphemeralsRequest)(object)request, out body);
        }

        if (typeof(T) == typeof(MultiReadRequest))
        {
            var several = (MultiReadRequest)(object)request;
            several = several with { MostAnswerBytes = LongAnswer.LimitOf(connection, several) };
            body = null;
            return connection.State.Rules.AllowsOperations(several.Operations, connection.Caller)
                ? Read<MultiReadRequest, MultiResponse>(connection, several, ZPath.Root, out body)
                : ErrorCode.BadArguments;
        }

        return ConnectionOperations.Answer(connection, request, out body);
    }

    private static ErrorCode ListOwn(EnsembleConnection connection, in GetEphemeralsRequest own, out Response? body)
    {
        ErrorCode code = Read<GetEphemeralsRequest, GetEphemeralsResponse>(connection, own, own.Prefix, out body);
        long bytes = ResponseSize.Of(body);
        if (bytes <= connection.MostAnswerBytes)
            return code;
        body = LongAnswer.Refuse(bytes, connection.MostAnswerBytes);
        return ErrorCode.MarshallingError;
    }

    private static ErrorCode Read<T, R>(EnsembleConnection connection, in T request, ZPath path, out Response? body)
        where T : struct, IReadRequest<R>
        where R : Response =>
        Read<T, R>(connection, request, path, WatchKinds.None, watches: false, out body);

    /// <summary>
    /// Reads the tree, and arms the read's watch in the same exclusion, so that each change is either in the answer or
    /// fires the watch.
    /// </summary>
    private static ErrorCode Read<T, R>(
        EnsembleConnection connection, in T request, ZPath path, WatchKinds kind, bool watches, out Response? body)
        where T : struct, IReadRequest<R>
        where R : Response
    {
        ServingState state = connection.State;
        body = null;
        if (!state.Rules.Allows(path))
            return ErrorCode.BadArguments;
        if (watches && !WatchPlaces.MayArm(connection, path, kind))
            return ErrorCode.ThrottledOp;

        SessionId session = connection.Session!.Id; // Not null: requests are taken while it is open.
        ErrorCode code = state.Tree.Read<T, R>(session, connection.Caller, request, out R? read);
        body = read;

        // Only exists arms a watch on a missing znode (FinalRequestProcessor).
        if (watches && (code == ErrorCode.Ok || (code == ErrorCode.NoNode && typeof(T) == typeof(ExistsRequest))))
            state.Watches.Arm(connection, path, kind);
        return code;
    }
}
