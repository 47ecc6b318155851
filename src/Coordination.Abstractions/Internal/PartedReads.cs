using Coordination.Requests;

namespace Coordination.Internal;

/// <summary>
/// Makes many reads that need not come from one state of the tree. They go in one request, until an answer is too long
/// for the server, the client or the network. Then they go in parts, one after the other, until the answers are short
/// again. Make one call at a time.
/// </summary>
internal sealed class PartedReads(ICoordinationClient client, ReadOptions? options = null)
{
    private const int LeastPartBytes = 64 << 10;
    private const int Whole = 1 << 10;

    private int _part = Whole;
    private long _partBytes = 1 << 20;

    /// <summary>Whether the next call may need several requests.</summary>
    public bool AreParted => _part < Whole;

    /// <summary>
    /// Whether a smaller request may succeed after this error. A read ends with a lost connection if several
    /// connections did not bring its answer in time. An ensemble may also limit the number and the size of the reads.
    /// </summary>
    public static bool MayBeTooLong(Exception error) => error is RequestRejectedException refused
        && refused.Code is ErrorCode.MarshallingError or ErrorCode.ConnectionLoss or ErrorCode.BadArguments;

    /// <summary>Goes on with a single read. The parts double up to about 1 MiB, or less if one has failed.</summary>
    public void Part() => _part = 1;

    /// <summary>Like <see cref="ICoordinationClient.ReadManyAsync"/>.</summary>
    /// <exception cref="RequestRejectedException"><see cref="ErrorCode.MarshallingError"/>: the answer to a single read
    /// is too long.</exception>
    public async ValueTask<IReadOnlyList<OperationResult>> ReadAsync(
        IReadOnlyList<IRequest> reads, CancellationToken cancellationToken)
    {
        var results = new List<OperationResult>(reads.Count);
        while (results.Count < reads.Count)
        {
            IRequest[] part = [.. reads.Skip(results.Count).Take(AreParted ? _part : int.MaxValue)];
            try
            {
                IReadOnlyList<OperationResult> read = await client
                    .ReadManyAsync(DivisibleReads.Of(part), options, cancellationToken).ConfigureAwait(false);
                results.AddRange(read);
                if (AreParted)
                    _part = (int)Math.Clamp(_partBytes * part.Length / BytesOf(read), 1, 2 * _part);
            }
            catch (Exception error) when (part.Length > 1 && MayBeTooLong(error))
            {
                _partBytes = AreParted ? Math.Max(LeastPartBytes, _partBytes / 4) : _partBytes;
                Part();
            }
        }

        return results;
    }

    /// <summary>The bytes of the data and of the names in an answer; at least 1.</summary>
    public static long BytesOf(IReadOnlyList<OperationResult> results) => 1 + results.Sum(
        static result => result.Body switch
        {
            GetDataResponse znode => znode.Data.Length,
            GetChildrenResponse parent => parent.Children.Sum(static name => (long)name.Length),
            _ => 0,
        });
}
