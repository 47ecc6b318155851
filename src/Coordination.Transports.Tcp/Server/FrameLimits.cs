using Coordination.Ensemble;
using Coordination.Protocol;

namespace Coordination.Transports.Tcp.Server;

/// <summary>
/// Computes a server's limits for frames, from its own options and the limits of its ensemble. By default, each
/// request that the ensemble takes fits into a frame.
/// </summary>
internal static class FrameLimits
{
    /// <summary>
    /// The longest first frame, bytes; those of ZooKeeper and of this library have less than a hundred. So a socket
    /// without a session needs hardly any memory.
    /// </summary>
    public const int LongestGreeting = 4 * 1024;

    /// <summary>A request's fields besides a path and data: lengths, versions, flags, bytes.</summary>
    private const int FieldBytes = 64;

    public static ProtocolLimits Of(CoordinationServerOptions options, EnsembleLimits ensemble) => new()
    {
        MaxFrameBytes = options.SetMaxFrameBytes ?? LongestOf(ensemble),
        MaxPathBytes = Math.Max(ensemble.PathBytes, ProtocolLimits.DefaultMaxPathBytes),
        MaxOperations = ensemble.MultiOperations,
    };

    /// <summary>Returns the options that are below the limit of data, if that was set.</summary>
    public static IEnumerable<(string Option, int Bytes)> FindNarrow(
        CoordinationServerOptions options, EnsembleLimits ensemble)
    {
        if (options.SetMaxFrameBytes < ensemble.SetDataBytes)
            yield return (nameof(options.MaxFrameBytes), options.MaxFrameBytes);
        if (options.MaxAnswerBytes < ensemble.SetDataBytes)
            yield return (nameof(options.MaxAnswerBytes), options.MaxAnswerBytes);
    }

    // ZooKeeper's limit, in which data and path share the frame, unless the ensemble takes more than that.
    private static int LongestOf(EnsembleLimits ensemble)
    {
        int bytes = Math.Max(ensemble.FrameBytes, ensemble.DataBytes);
        return bytes > ProtocolLimits.DefaultMaxFrameBytes
            ? bytes + ensemble.PathBytes + FieldBytes
            : ProtocolLimits.DefaultMaxFrameBytes;
    }
}
