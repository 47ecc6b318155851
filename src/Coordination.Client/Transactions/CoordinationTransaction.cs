using Coordination.Calls;
using Coordination.Internal;
using Coordination.Requests;

namespace Coordination.Transactions;

/// <summary>Collects writes with the ensemble's paths and copies of their data, and sends them as one.</summary>
internal sealed class CoordinationTransaction(
    Caller caller, Chroot? chroot, IReadOnlyList<Acl> defaultAcl)
    : ICoordinationTransaction, ILateChecks
{
    private const int MostAttempts = 10;

    private readonly List<ZPath> _paths = [];
    private List<IRequest> _operations = [];
    private int _dataLength;
    private List<LateCheck>? _lateChecks;
    private bool _isCommitted;

    public int Count => _operations.Count;

    public ICoordinationTransaction Check(ZPath path, int version = -1) =>
        Add(new CheckVersionRequest(Full(path), version), path, 0);

    void ILateChecks.Check(ZPath path, Func<CancellationToken, ValueTask<LateVersion>> find)
    {
        Check(path);
        (_lateChecks ??= []).Add(new LateCheck(_operations.Count - 1, caller.Session, find));
    }

    public ICoordinationTransaction Create(
        ZPath path, ReadOnlyMemory<byte> data = default, CreateMode mode = CreateMode.Persistent,
            CreateOptions? options = null)
    {
        ZPath full = mode.IsSequential() ? Sequential(path) : Full(path);
        IReadOnlyList<Acl> acl = PlantedBugs.IsOn(PlantedBugs.TransactionForgetsAcl) ? Acl.Open : defaultAcl;
        CreateRequest request = RequestMaker.Create(full, data, mode, options, acl, withStat: true);
        return Add(RequestMaker.OwnCreate(request), path, data.Length);
    }

    public ICoordinationTransaction Set(ZPath path, ReadOnlyMemory<byte> data, int version = -1) =>
        Add(RequestMaker.OwnSet(new SetDataRequest(Full(path), data, version)), path, data.Length);

    public ICoordinationTransaction Delete(ZPath path, int version = -1) =>
        Add(new DeleteRequest(Full(path), version), path, 0);

    public ValueTask<IReadOnlyList<OperationResult>> CommitAsync(
        RequestOptions? options = null, CancellationToken cancellationToken = default)
    {
        RefuseIfCommitted();
        if (_operations.Count == 0)
            throw new InvalidOperationException("A transaction needs at least one operation.");
        _isCommitted = true;
        return _lateChecks is null
            ? SendAsync(options, cancellationToken) : FindAndSendAsync(_lateChecks, options, cancellationToken);
    }

    // The holder of a lease may write its znode between the lookup and the check, and has not lost the lease by that.
    private async ValueTask<IReadOnlyList<OperationResult>> FindAndSendAsync(
        List<LateCheck> lateChecks, RequestOptions? options, CancellationToken cancellationToken)
    {
        CommitTime time = caller.BeginCommit(options);
        SessionId? within = await FindAsync(lateChecks, time, cancellationToken).ConfigureAwait(false);
        for (int attempt = 1; ; attempt++)
        {
            try
            {
                return await SendAsync(time.Left(), cancellationToken, within).ConfigureAwait(false);
            }
            catch (TransactionRejectedException refused) when (refused.Code == ErrorCode.BadVersion
                && attempt < MostAttempts && lateChecks.Exists(check => check.Index == refused.FailedIndex)
                && VersionAt(refused.FailedIndex) is >= 0 and var stale)
            {
                _operations = [.. _operations]; // An ensemble in this process may keep the list that it got.
                within = await FindAsync(lateChecks, time, cancellationToken).ConfigureAwait(false);
                if (VersionAt(refused.FailedIndex) <= stale)
                    throw;
            }
        }
    }

    private int VersionAt(int index) => ((CheckVersionRequest)_operations[index]).Version;

    /// <summary>Looks the versions up. Returns the only session in which they are valid; null for any.</summary>
    private async ValueTask<SessionId?> FindAsync(
        List<LateCheck> lateChecks, CommitTime time, CancellationToken cancellationToken)
    {
        SessionId? within = null;
        foreach ((int index, SessionId session, Func<CancellationToken, ValueTask<LateVersion>> find) in lateChecks)
        {
            LateVersion found = await time.LookUpAsync(find, cancellationToken).ConfigureAwait(false);
            _operations[index] = (CheckVersionRequest)_operations[index] with { Version = found.Version };
            if (found.Within == session)
                within = session;
        }

        return within;
    }

    private ValueTask<IReadOnlyList<OperationResult>> SendAsync(
        RequestOptions? options, CancellationToken cancellationToken, SessionId? within = null) =>
        caller.WriteAsync<MultiRequest, MultiResponse, IReadOnlyList<OperationResult>>(
            new MultiRequest(_operations), ZPath.Root, Committed, own: null, _dataLength, options, cancellationToken,
            within);

    private Exception? Committed(in Answered<MultiResponse> answered, out IReadOnlyList<OperationResult> result) =>
        Projections.Committed(answered, _paths, out result);

    private CoordinationTransaction Add(IRequest operation, ZPath path, int dataLength)
    {
        RefuseIfCommitted();
        _operations.Add(operation);
        _paths.Add(path);
        _dataLength += dataLength + (2 * path.Value.Length);
        return this;
    }

    private void RefuseIfCommitted()
    {
        if (_isCommitted)
            throw new InvalidOperationException("The transaction was committed before.");
    }

    private ZPath Full(ZPath path)
    {
        if (path.IsPrefixOnly)
            throw new ArgumentException(
                $"The path '{path}' ends with '/': only a sequential znode completes it.", nameof(path));
        return chroot is null ? path : chroot.Add(path);
    }

    private ZPath Sequential(ZPath path) => chroot is null ? path : chroot.AddToPrefix(path);

    private readonly record struct LateCheck(
        int Index, SessionId Session, Func<CancellationToken, ValueTask<LateVersion>> Find);
}
