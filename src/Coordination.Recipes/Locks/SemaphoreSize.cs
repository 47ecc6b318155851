using System.Globalization;
using System.Text;
using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Locks;

/// <summary>The number of permits, the same for all processes: the data of the semaphore's znode, in decimal digits.
/// </summary>
internal sealed partial class SemaphoreSize(ICoordinationClient client, ZPath path, int permits, ILogger logger)
{
    // The znode is created empty, and the first number is written into it. A later version is a changed number.
    private const int FirstVersion = 1;
    private const int AnyVersion = -1;

    // A person may have written it from a file, which ends with a new line.
    private const NumberStyles Written = NumberStyles.AllowLeadingWhite | NumberStyles.AllowTrailingWhite;

    private int _permits = permits;
    private volatile bool _isAgreed;
    private volatile bool _mayNotMark;

    /// <summary>The number in a znode; null if none is written yet.</summary>
    public static int? Read(in ZNode znode)
    {
        if (znode.Data.IsEmpty)
            return null;
        return int.TryParse(znode.Data.Span, Written, CultureInfo.InvariantCulture, out int permits)
                && permits is >= 1 and <= LeaseSemaphore.MostPermits
            ? permits
            : throw new InvalidOperationException($"The data of '{znode.Path}' is not a number of permits.");
    }

    /// <summary>
    /// The number in the semaphore's znode. If there is none yet, it writes the number that this process asked for.
    /// Null if the znode has changed by this or by others, so that another look is needed.
    /// </summary>
    /// <exception cref="InvalidOperationException">The znode's data is not a number of permits.</exception>
    public async ValueTask<Agreement?> AgreeAsync(ZNode znode, CancellationToken cancellationToken)
    {
        int own = Volatile.Read(ref _permits);
        if (Read(znode) is not { } agreed)
        {
            await ProposeAsync(own, znode.Stat.Version, cancellationToken).ConfigureAwait(false);
            return null;
        }

        if (znode.Stat.Version == 0 && !_mayNotMark
            && await TryMarkAsync(agreed, cancellationToken).ConfigureAwait(false))
            return null;

        // During an update, hosts with two versions of a program run side by side. So a difference is logged only at
        // the first look, and later changes are followed.
        if (agreed != own && !_isAgreed)
            Log.PermitsDiffer(logger, path, agreed, own);
        _isAgreed = true;
        Volatile.Write(ref _permits, agreed);
        return new Agreement(agreed, znode.Stat.Version > FirstVersion ? znode.Stat.Mzxid : Zxid.None);
    }

    public async ValueTask ChangeAsync(int permits, CancellationToken cancellationToken)
    {
        // If a person created the znode with a number, it is written twice. So the version tells.
        bool showsChange = await WriteAsync().ConfigureAwait(false);
        while (!showsChange)
            showsChange = await LateRefusal.GuardAsync(WriteAsync()).ConfigureAwait(false);
        Volatile.Write(ref _permits, permits);

        ValueTask<bool> WriteAsync() => RepeatedCall.WriteDespiteFailuresAsync(
            client, token => ReplaceAsync(permits, token), PassingRefusal.IsOfCall, cancellationToken);
    }

    /// <summary>Writes the number over any other. False if the version does not show yet that it has changed.</summary>
    private async ValueTask<bool> ReplaceAsync(int permits, CancellationToken cancellationToken)
    {
        while (true)
        {
            if (await client.TryGetAsync(path, options: null, cancellationToken).ConfigureAwait(false) is not { } znode)
                await ContainerParent.EnsureAsync(client, path, cancellationToken).ConfigureAwait(false);
            else if (await TrySetAsync(permits, AnyVersion, cancellationToken).ConfigureAwait(false) is { } version)
                return znode.Data.IsEmpty || version > FirstVersion;
        }
    }

    /// <summary>
    /// Writes the number again if a person created the znode with it. So the version of the next number tells that it
    /// is a changed one. False if the server refuses that. The number is valid all the same.
    /// </summary>
    private async ValueTask<bool> TryMarkAsync(int permits, CancellationToken cancellationToken)
    {
        try
        {
            await ProposeAsync(permits, version: 0, cancellationToken).ConfigureAwait(false);
            return true;
        }
        catch (RequestRejectedException refused) when (refused.Code is ErrorCode.NoAuth or ErrorCode.QuotaExceeded)
        {
            _mayNotMark = true; // Another attempt at each look would cost a write each time.
            return false;
        }
    }

    /// <summary>Writes the number over a version. The next look tells whether that has happened.</summary>
    private async ValueTask ProposeAsync(int permits, int version, CancellationToken cancellationToken)
    {
        try
        {
            await TrySetAsync(permits, version, cancellationToken).ConfigureAwait(false);
        }
        catch (OutcomeUnknownException unknown)
        {
            await PassingRefusal.PassFailureAsync(client, unknown, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Writes the number and returns the new version. Null if the znode has changed or gone.</summary>
    private async ValueTask<int?> TrySetAsync(int permits, int version, CancellationToken cancellationToken)
    {
        byte[] data = Encoding.UTF8.GetBytes(permits.ToString(CultureInfo.InvariantCulture));
        try
        {
            Stat stat = await client.SetAsync(path, data, version, options: null, cancellationToken)
                .ConfigureAwait(false);
            return stat.Version;
        }
        catch (RequestRejectedException changed) when (changed.Code is ErrorCode.BadVersion or ErrorCode.NoNode)
        {
            return null;
        }
    }

    /// <summary>The number that all processes go by.</summary>
    /// <param name="Permits">The number of permits.</param>
    /// <param name="ResizedAt">The write that changed it; <see cref="Zxid.None"/> if it is the first number.</param>
    internal readonly record struct Agreement(int Permits, Zxid ResizedAt);
}
