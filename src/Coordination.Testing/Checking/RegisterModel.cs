using Coordination.Requests;

namespace Coordination.Testing;

/// <summary>
/// A persistent znode without a time to live: create, get, exists, set and delete, with versions. Answers that depend
/// on another znode (a missing parent, an existing child) are not checked.
/// </summary>
internal sealed class RegisterModel : SequentialModel<ZnodeState>
{
    public override string Name => "versioned register";

    public override ZnodeState Initial => default;

    // Some changes of a znode are not recorded: if it exists before a recorded call can have created it, or if its
    // session or the ensemble may delete it.
    public override bool CoversKey(IReadOnlyList<HistoryOperation> operations)
    {
        if (operations.Any(operation => operation.Input is CreateRequest { Mode: not CreateMode.Persistent }))
            return false;
        long? firstCreate = operations.Where(MayHaveCreated).Min(create => (long?)create.InvokedIndex);
        return firstCreate is not null
            && !operations.Any(operation => operation.AnsweredIndex < firstCreate && ShowsZnode(operation));
    }

    public override bool Covers(HistoryOperation operation) => operation.Input switch
    {
        CreateRequest create => create.Mode == CreateMode.Persistent && IsAbout(operation, ErrorCode.NodeExists),
        SetDataRequest or DeleteRequest => IsAbout(operation, ErrorCode.NoNode, ErrorCode.BadVersion),
        GetDataRequest or ExistsRequest =>
            operation.Status == OperationStatus.Answered && IsAbout(operation, ErrorCode.NoNode),
        _ => false,
    };

    public override bool TryStep(ZnodeState state, HistoryOperation operation, out ZnodeState next)
    {
        bool isOpen = operation.Status == OperationStatus.Open;
        ErrorCode code = Step(state, operation, out next);
        if (isOpen)
            return true;
        return code == operation.Code && (code != ErrorCode.Ok || Agrees(operation.Output, ref next));
    }

    // A read may add the czxid to the state. The search does not place such a read at once.
    public override bool ChangesNothing(HistoryOperation operation) =>
        operation.Code != ErrorCode.Ok || operation.Input is GetDataRequest or ExistsRequest;

    protected internal override Func<ZnodeState, ZnodeState, bool> Possibilities(
        IReadOnlyList<HistoryOperation> operations) => Hints(operations).IsPossible;

    internal override (Func<ZnodeState, ZnodeState, bool> IsPossible, Func<HistoryOperation, object?> LikenessOf) Hints(
        IReadOnlyList<HistoryOperation> operations)
    {
        var seen = new SeenVersions(operations);
        return ((_, after) => seen.AllowsOpen(after), seen.LikenessOf);
    }

    private static bool MayHaveCreated(HistoryOperation operation) =>
        operation is { Input: CreateRequest, Code: ErrorCode.Ok, Status: not OperationStatus.NotDone };

    private bool ShowsZnode(HistoryOperation operation) =>
        operation is { Status: OperationStatus.Answered, Code: not ErrorCode.NoNode } && Covers(operation);

    private static bool IsAbout(HistoryOperation operation, params ReadOnlySpan<ErrorCode> codes) =>
        operation.Code == ErrorCode.Ok || codes.Contains(operation.Code);

    private static ErrorCode Step(in ZnodeState state, HistoryOperation operation, out ZnodeState next)
    {
        next = state;
        switch (operation.Input)
        {
            case CreateRequest create:
                if (state.Exists)
                    return ErrorCode.NodeExists;
                next = new ZnodeState(Exists: true, Zxid.None, Version: 0, create.Data);
                return ErrorCode.Ok;

            case SetDataRequest set:
                ErrorCode settable = Matches(state, set.Version);
                if (settable == ErrorCode.Ok)
                    next = state with { Version = state.Version + 1, Data = set.Data };
                return settable;

            case DeleteRequest delete:
                ErrorCode deletable = Matches(state, delete.Version);
                if (deletable == ErrorCode.Ok)
                    next = default;
                return deletable;

            default:
                return Matches(state, version: -1);
        }
    }

    private static ErrorCode Matches(in ZnodeState state, int version)
    {
        if (!state.Exists)
            return ErrorCode.NoNode;
        return version == -1 || version == state.Version ? ErrorCode.Ok : ErrorCode.BadVersion;
    }

    // Also learns the czxid from an answer if it was not known.
    private static bool Agrees(object? output, ref ZnodeState next)
    {
        Stat? stat = output switch
        {
            CreateResponse created => created.Stat,
            SetDataResponse set => set.Stat,
            GetDataResponse get when get.Data.Span.SequenceEqual(next.Data.Span) => get.Stat,
            GetDataResponse => null,
            ExistsResponse exists => exists.Stat,
            _ => default(Stat),
        };
        if (stat is not { } seen)
            return false;
        if (seen == default)
            return true;
        bool agrees = seen.Version == next.Version && (next.Czxid == Zxid.None || next.Czxid == seen.Czxid);
        next = next with { Czxid = seen.Czxid };
        return agrees;
    }
}
