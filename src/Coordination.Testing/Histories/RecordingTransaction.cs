using Coordination.Internal;
using Coordination.Requests;

namespace Coordination.Testing;

/// <summary>
/// Records a transaction as one operation per znode, all invoked and answered together. So each znode is checked by
/// itself. The comparison of answers with the log shows whether a transaction happened as a whole.
/// </summary>
internal sealed class RecordingTransaction(
    ICoordinationTransaction inner, Func<ZPath, IRequest, HistoryOperation> invoke)
    : ICoordinationTransaction, ILateChecks
{
    private readonly List<(ZPath Path, IRequest Request)> _requests = [];
    private HistoryOperation[] _operations = []; // Of the last attempt.
    private int? _lastLateCheck;
    private bool _hasLaterVersion;
    private bool _isRepeated;

    public int Count => inner.Count;

    public ICoordinationTransaction Check(ZPath path, int version = -1)
    {
        inner.Check(path, version);
        _requests.Add((path, new CheckVersionRequest(path, version)));
        return this;
    }

    void ILateChecks.Check(ZPath path, Func<CancellationToken, ValueTask<LateVersion>> find)
    {
        int index = _requests.Count;
        _lastLateCheck = index;
        _requests.Add((path, new CheckVersionRequest(path, Version: -1)));
        ((ILateChecks)inner).Check(path, async token =>
        {
            LateVersion found = await find(token).ConfigureAwait(false);
            _hasLaterVersion |= found.Version > ((CheckVersionRequest)_requests[index].Request).Version;
            _requests[index] = (path, new CheckVersionRequest(path, found.Version));
            if (index == _lastLateCheck && (_operations.Length == 0 || _hasLaterVersion))
                BeginAttempt();
            return found;
        });
    }

    public ICoordinationTransaction Create(
        ZPath path,
        ReadOnlyMemory<byte> data = default,
        CreateMode mode = CreateMode.Persistent,
        CreateOptions? options = null)
    {
        inner.Create(path, data, mode, options);
        _requests.Add((path, new CreateRequest(path, data.ToArray(), options?.Acl ?? [], mode)));
        return this;
    }

    public ICoordinationTransaction Set(ZPath path, ReadOnlyMemory<byte> data, int version = -1)
    {
        inner.Set(path, data, version);
        _requests.Add((path, new SetDataRequest(path, data.ToArray(), version)));
        return this;
    }

    public ICoordinationTransaction Delete(ZPath path, int version = -1)
    {
        inner.Delete(path, version);
        _requests.Add((path, new DeleteRequest(path, version)));
        return this;
    }

    public async ValueTask<IReadOnlyList<OperationResult>> CommitAsync(
        RequestOptions? options = null, CancellationToken cancellationToken = default)
    {
        _operations = [];
        if (_lastLateCheck is null)
            BeginAttempt();
        IReadOnlyList<OperationResult> results;
        try
        {
            results = await inner.CommitAsync(options, cancellationToken).ConfigureAwait(false);
        }
        catch (TransactionRejectedException rejected)
        {
            Refuse(rejected);
            throw;
        }
        catch (Exception error)
        {
            foreach (HistoryOperation operation in _operations)
                RecordedCall.End(operation, error);
            throw;
        }

        for (int i = 0; i < _operations.Length; i++)
            _operations[i].Answer(results[i].Body);
        return results;
    }

    private void BeginAttempt()
    {
        (_isRepeated, _hasLaterVersion) = (_operations.Length > 0, false);
        foreach (HistoryOperation refused in _operations)
            refused.NotDone();
        _operations = [.. _requests.Select(asked => invoke(asked.Path, asked.Request))];
        foreach (HistoryOperation operation in _operations)
            operation.Transaction = _operations;
    }

    // Only the operation that failed says something of the state, and only if no other touched that znode before it.
    // After a new lookup, the refusal may be that of the earlier attempt.
    private void Refuse(TransactionRejectedException rejected)
    {
        for (int i = 0; i < _operations.Length; i++)
        {
            HistoryOperation operation = _operations[i];
            if (i == rejected.FailedIndex && !_isRepeated
                && _operations.Count(other => other.Key == operation.Key) == 1)
                operation.Refuse(rejected.Code);
            else
                operation.NotDone();
        }
    }
}
