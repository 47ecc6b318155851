using System.Globalization;
using System.Text;
using Coordination.Requests;
using Coordination.Tree.Security;

namespace Coordination.Ensemble.Requests;

/// <summary>
/// Explains which limit a refused request exceeds, with its value and the limit. The text is the end of a sentence.
/// </summary>
internal static class PassedLimit
{
    /// <summary>Null if it was refused for another reason.</summary>
    public static string? Find(EnsembleLimits limits, Identities caller, IRequest request)
    {
        if (PathOf(request) is { } path && OfPath(limits, path) is { } reason)
            return reason;
        return request switch
        {
            CreateRequest create =>
                OfNumbered(limits, create) ?? OfData(limits, create.Data.Length) ?? OfAcl(limits, create.Acl, caller),
            SetDataRequest set => OfData(limits, set.Data.Length),
            SetAclRequest set => OfAcl(limits, set.Acl, caller),
            MultiRequest { Operations: { } operations } => OfOperations(limits, caller, "transaction", operations),
            MultiReadRequest { Operations: { } operations } => OfOperations(limits, caller, "request", operations),
            AuthRequest => OfIdentities(limits, caller),
            _ => null,
        };
    }

    /// <summary>The path that a request is about; null if it is about none, or about several.</summary>
    public static ZPath? PathOf(IRequest request) => request switch
    {
        CreateRequest create => create.Path,
        SetDataRequest set => set.Path,
        DeleteRequest delete => delete.Path,
        SetAclRequest set => set.Path,
        CheckVersionRequest check => check.Path,
        GetDataRequest get => get.Path,
        ExistsRequest exists => exists.Path,
        GetChildrenRequest list => list.Path,
        GetAclRequest get => get.Path,
        GetAllChildrenNumberRequest count => count.Path,
        GetEphemeralsRequest own => own.Prefix,
        SyncRequest sync => sync.Path,
        AddWatchRequest add => add.Path,
        CheckWatchesRequest check => check.Path,
        RemoveWatchesRequest remove => remove.Path,
        _ => default(ZPath?),
    };

    /// <summary>Null if a log can store a command of this size.</summary>
    public static string? OfCommand(long bytes) => bytes <= EnsembleLimits.CommandBytes
        ? null
        : string.Create(
            CultureInfo.InvariantCulture,
            $"the write has {bytes:N0} bytes with the identities of its caller, and the log takes "
                + $"{EnsembleLimits.CommandBytes:N0} at most");

    private static string? OfPath(EnsembleLimits limits, ZPath path) =>
        Compare("the path has", Encoding.UTF8.GetByteCount(path.Value), "bytes", limits.PathBytes,
            nameof(limits.PathBytes))
        ?? Compare("the path has", path.Depth, "names", limits.PathDepth, nameof(limits.PathDepth))
        ?? (!path.IsPrefixOnly && ZPathRules.FindFault(path.Value) is { } why ? $"the path is invalid: {why}" : null);

    private static string? OfNumbered(EnsembleLimits limits, in CreateRequest create) => Compare(
        "the path with its number has", Encoding.UTF8.GetByteCount(create.Path.Value) + RequestRules.DigitsOf(create),
        "bytes", limits.PathBytes, nameof(limits.PathBytes));

    private static string? OfData(EnsembleLimits limits, int bytes) =>
        Compare("the data has", bytes, "bytes", limits.DataBytes, nameof(limits.DataBytes));

    private static string? OfAcl(EnsembleLimits limits, IReadOnlyList<Acl>? acl, Identities caller) =>
        Compare("the ACL has", RequestRules.SizeOf(acl, caller), "bytes", limits.FrameBytes, nameof(limits.FrameBytes));

    private static string? OfOperations(
        EnsembleLimits limits, Identities caller, string whole, IReadOnlyList<IRequest> operations)
    {
        if (RequestRules.SizeOfExpanded(operations, caller) is > EnsembleLimits.ExpandedBytes and var expanded)
        {
            return string.Create(
                CultureInfo.InvariantCulture,
                $"the ACLs have {expanded:N0} bytes of identities in the places of 'auth', and the ensemble takes "
                    + $"{EnsembleLimits.ExpandedBytes:N0} at most");
        }

        for (int i = 0; i < operations.Count && i < limits.MultiOperations; i++)
        {
            if (operations[i] is { } operation && Find(limits, caller, operation) is { } reason)
                return string.Create(CultureInfo.InvariantCulture, $"in operation {i} {reason}");
        }

        return Compare($"the {whole} has", operations.Count, "operations", limits.MultiOperations,
                nameof(limits.MultiOperations))
            ?? Compare($"the {whole} has", operations.Sum(static one => RequestRules.SizeOf(one)), "bytes",
                limits.FrameBytes, nameof(limits.FrameBytes));
    }

    private static string OfIdentities(EnsembleLimits limits, Identities caller) =>
        caller.Ids.Count >= EnsembleLimits.Identities
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"the connection has proven {caller.Ids.Count:N0} identities, which is the limit")
            : string.Create(
                CultureInfo.InvariantCulture,
                $"the identities of the connection would have more than {limits.FrameBytes:N0} bytes together "
                    + $"({nameof(EnsembleLimits)}.{nameof(limits.FrameBytes)})");

    private static string? Compare(string subject, long value, string unit, int most, string limit) => value <= most
        ? null
        : string.Create(
            CultureInfo.InvariantCulture,
            $"{subject} {value:N0} {unit}, and the ensemble takes {most:N0} at most "
                + $"({nameof(EnsembleLimits)}.{limit})");
}
