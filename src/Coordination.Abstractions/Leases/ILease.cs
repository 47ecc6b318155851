namespace Coordination;

/// <summary>
/// Something that a process holds until it disposes it or loses it: a lock, a leadership, a virtual IP.
/// </summary>
/// <remarks>
/// Recipes return leases. An application can implement its own over an ephemeral znode and its session. Disposing a
/// lease releases it. It can be disposed more than once, and after a loss, without an exception.
/// </remarks>
/// <example>
/// A lock is a lease. This code stops its work if the lock is lost:
/// <code>
/// await using LockLease mine = await client.Lock("/locks/report").AcquireAsync(cancellationToken);
/// try
/// {
///     string report = await WriteReportAsync(stopWhen: mine.Lost);
///     await client.Transaction().Guarded(mine).Set("/report", report).CommitAsync(cancellationToken);
///     Console.WriteLine($"The report is kept: {report}.");
/// }
/// catch (Exception) when (!mine.IsHeld)
/// {
///     Console.WriteLine("The lock was lost: somebody else writes the report.");
/// }
/// </code>
/// </example>
public interface ILease : IAsyncDisposable
{
    /// <summary>
    /// The zxid of the write that granted the lease. Every later grant has a greater one. Pass it to the resource that
    /// the lease protects, so that the resource can refuse an earlier holder.
    /// </summary>
    long FencingToken { get; }

    /// <summary>
    /// The time until which the lease is certainly held, as a timestamp of the client's <see cref="TimeProvider"/>.
    /// Answers of the ensemble extend it. After the lease is disposed, it lies far in the past. For a virtual IP
    /// without a lifetime, it is <see cref="long.MaxValue"/>.
    /// </summary>
    long ValidUntil { get; }

    /// <summary>
    /// Whether the lease is certainly held at this moment. It compares clocks and waits for no callback. If the
    /// ensemble runs in this process, it is asked after <see cref="ValidUntil"/>. A long command delays that answer.
    /// </summary>
    bool IsHeld { get; }

    /// <summary>
    /// Cancelled when the lease is lost: at <see cref="ValidUntil"/>, or earlier if the loss is known. A disconnect
    /// alone does not cancel it. After a pause of the process it may come late: check <see cref="IsHeld"/>.
    /// </summary>
    CancellationToken Lost { get; }
}
