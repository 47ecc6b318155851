using System.Runtime.CompilerServices;
using System.Text;
using Coordination.Internal;
using Coordination.Requests;
using Coordination.Tree.Commands;
using Coordination.Tree.Security;

namespace Coordination.Ensemble.Requests;

/// <summary>
/// Checks a request against the limits, before it becomes a command (DESIGN.md §8). Commands are applied without any
/// options, so that replicas cannot differ by their options.
/// </summary>
internal sealed class RequestRules(EnsembleLimits limits)
{
    /// <summary>jute writes a length of four bytes before each text and each list, and four for each number.</summary>
    private const int Field = 4;

    private const int HeaderBytes = 9; // MultiHeader: type, done, err.
    private const int SequenceDigits = 10;

    // A path of this length is within both limits, whatever it contains. A character has three bytes at most, and a
    // name with its slash has two characters at least.
    private readonly int _plainPathLength = Math.Min(limits.PathBytes / 3, 2 * limits.PathDepth);

    // A path, data, an ACL and the identities. With the default limits they always fit.
    private readonly bool _mayCommandBeTooLong =
        limits.PathBytes + limits.DataBytes + (2L * limits.FrameBytes) + 1_024 > EnsembleLimits.CommandBytes;

    /// <summary>Whether each path of this length is within the limits.</summary>
    public bool AllowsAny(int pathLength) => pathLength <= _plainPathLength;

    /// <summary>Whether each set of these lengths is within the limits, with any caller.</summary>
    public bool AllowsAnySet(int pathLength, int dataLength) =>
        AllowsAny(pathLength) && dataLength <= limits.DataBytes && !_mayCommandBeTooLong;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool Allows(ZPath path) => !path.IsPrefixOnly && AllowsLength(path);

    /// <summary>Whether a write may name this path.</summary>
    /// <remarks>
    /// A path that an old ZooKeeper has told is not checked, and may have a character that is invalid today. No replica
    /// could read such a write from the log.
    /// </remarks>
    public bool AllowsWriting(ZPath path) => AllowsLength(path) && ZPathRules.FindFault(path.Value) is null;

    /// <summary>
    /// Accepts a path that ends in a slash, for the sequential modes. For other modes the tree refuses it.
    /// </summary>
    public bool Allows(in CreateRequest request, Identities caller) =>
        AllowsLength(request.Path, DigitsOf(request)) && request.Data.Length <= limits.DataBytes
        && (request.Path.IsPrefixOnly || ZPathRules.FindFault(request.Path.Value) is null)
        && Allows(request.Acl, caller);

    /// <summary>The number of digits that the tree appends. No later request could name a longer path.</summary>
    public static int DigitsOf(in CreateRequest request) => request.Mode.IsSequential() ? SequenceDigits : 0;

    public bool Allows(in SetDataRequest request) =>
        AllowsWriting(request.Path) && request.Data.Length <= limits.DataBytes;

    public bool Allows(in SetAclRequest request, Identities caller) =>
        AllowsWriting(request.Path) && Allows(request.Acl, caller);

    public bool Allows(in SetWatchesRequest request) =>
        AllowsAll(request.DataWatches) && AllowsAll(request.ExistWatches) && AllowsAll(request.ChildWatches)
        && AllowsAll(request.PersistentWatches) && AllowsAll(request.PersistentRecursiveWatches);

    public SetWatchesRequest AllowedPartOf(in SetWatchesRequest request) => new(
        request.RelativeZxid,
        [.. request.DataWatches?.Where(Allows) ?? []],
        [.. request.ExistWatches?.Where(Allows) ?? []],
        [.. request.ChildWatches?.Where(Allows) ?? []],
        [.. request.PersistentWatches?.Where(Allows) ?? []],
        [.. request.PersistentRecursiveWatches?.Where(Allows) ?? []]);

    /// <summary>
    /// Whether a connection may have these identities. Together they must fit into an ACL, as the scheme <c>auth</c>
    /// stands for all of them.
    /// </summary>
    public bool Allows(Identities caller) =>
        caller.Ids.Count <= EnsembleLimits.Identities && SizeOf(caller) <= limits.FrameBytes;

    /// <summary>Why a log cannot store a write of this size with its caller; null if it can.</summary>
    public CallFailure? FindTooLong(long writeBytes, Identities caller) =>
        _mayCommandBeTooLong ? RefusalReason.Tell(PassedLimit.OfCommand(writeBytes + SizeOf(caller))) : null;

    /// <summary>
    /// Checks a multi or a multi-read against the limits: each operation, their number, and their size together.
    /// </summary>
    public bool AllowsOperations(IReadOnlyList<IRequest>? operations, Identities caller)
    {
        if (operations is null || operations.Count > limits.MultiOperations
            || SizeOfExpanded(operations, caller) > EnsembleLimits.ExpandedBytes)
            return false;

        long bytes = 0;
        for (int i = 0; i < operations.Count; i++)
        {
            if (!AllowsOperation(operations[i], caller))
                return false;
            bytes += SizeOf(operations[i]);
            if (bytes > limits.FrameBytes)
                return false;
        }

        return true;
    }

    private bool AllowsOperation(IRequest? operation, Identities caller) => operation switch
    {
        CreateRequest create => Allows(create, caller),
        SetDataRequest set => Allows(set),
        DeleteRequest delete => AllowsWriting(delete.Path),
        CheckVersionRequest check => AllowsWriting(check.Path),
        // A path that names no znode fails its read alone.
        GetDataRequest get => AllowsLength(get.Path) && !get.Watch,
        GetChildrenRequest list => AllowsLength(list.Path) && !list.Watch,
        _ => false,
    };

    /// <summary>The approximate size of a write on the wire, bytes.</summary>
    public static long SizeOf(IRequest write) => HeaderBytes + write switch
    {
        MultiRequest multi => multi.Operations.Sum(static one => SizeOf(one)),
        SetAclRequest set => SizeOf(set.Path) + SizeOf(set.Acl) + Field,
        CreateRequest create => SizeOf(create.Path) + Field + create.Data.Length + SizeOf(create.Acl) + Field,
        SetDataRequest set => SizeOf(set.Path) + Field + set.Data.Length + Field,
        DeleteRequest delete => SizeOf(delete.Path) + Field,
        CheckVersionRequest check => SizeOf(check.Path) + Field,
        GetDataRequest get => SizeOf(get.Path) + 1,
        GetChildrenRequest list => SizeOf(list.Path) + 1,
        _ => 0,
    };

    /// <inheritdoc cref="SizeOf(IRequest)" />
    public static long SizeOf(ReusedSet set) => HeaderBytes + (3 * Field) + set.Path.Length + set.Data.Length;

    /// <summary>
    /// The size of an ACL as it is stored, bytes. All identities of the caller take the place of each <c>auth</c>.
    /// </summary>
    public static long SizeOf(IReadOnlyList<Acl>? acl, Identities caller)
    {
        int auths = CountAuths(acl);
        return SizeOf(acl) + (auths == 0 ? 0 : auths * SizeOf(caller));
    }

    /// <summary>The size of the identities that take the places of <c>auth</c> in all creations, bytes.</summary>
    public static long SizeOfExpanded(IReadOnlyList<IRequest> operations, Identities caller)
    {
        long auths = 0;
        for (int i = 0; caller.Ids.Count > 0 && i < operations.Count; i++)
            auths += operations[i] is CreateRequest create ? CountAuths(create.Acl) : 0;
        return auths == 0 ? 0 : auths * SizeOf(caller);
    }

    private static int CountAuths(IReadOnlyList<Acl>? acl)
    {
        int auths = 0;
        for (int i = 0; i < acl?.Count; i++)
            auths += acl[i].Id.Scheme == AuthSchemes.Auth ? 1 : 0;
        return auths;
    }

    private bool Allows(IReadOnlyList<Acl>? acl, Identities caller) =>
        ReferenceEquals(acl, Acl.Open) || SizeOf(acl, caller) <= limits.FrameBytes;

    private static long SizeOf(Identities caller)
    {
        long bytes = Field;
        foreach (AuthId id in caller.Ids)
            bytes += Field + SizeOf(id.Scheme) + SizeOf(id.Id);
        return bytes;
    }

    private static long SizeOf(IReadOnlyList<Acl>? acl)
    {
        long bytes = Field;
        for (int i = 0; i < acl?.Count; i++)
            bytes += Field + SizeOf(acl[i].Id.Scheme) + SizeOf(acl[i].Id.Id);
        return bytes;
    }

    private static long SizeOf(ZPath path) => SizeOf(path.Value);

    private static long SizeOf(string? text) => Field + (text is null ? 0 : Encoding.UTF8.GetByteCount(text));

    private bool AllowsAll(IReadOnlyList<ZPath>? paths) => paths is not null && paths.All(Allows);

    private bool AllowsLength(ZPath path, int digits = 0) =>
        path.Value.Length + digits <= _plainPathLength
        || (path.Depth <= limits.PathDepth && Encoding.UTF8.GetByteCount(path.Value) + digits <= limits.PathBytes);
}
