using System.Buffers;
using System.Text;
using Coordination.Requests;

namespace Coordination.Tree.Commands;

/// <summary>
/// A <see cref="SetDataRequest"/> on its way into a log or out of it, in an object that is used again. It needs no
/// string for its path.
/// </summary>
/// <remarks>Sets are the fastest writes, so they make the longest logs: a start may find 4,000,000 of them.</remarks>
internal sealed class ReusedSet : IRequest
{
    /// <summary>The longest path, in bytes. A record stores such a length in one byte.</summary>
    public const int LongestPath = 127;

    private char[] _path = [];
    private int _pathLength;

    public OpCode OpCode => OpCode.SetData;

    /// <summary>
    /// Whether it is for a tree that no client uses yet. It then reports no change, and it has an answer only if its
    /// session keeps one.
    /// </summary>
    public bool IsReplayed { get; init; }

    public ReadOnlySpan<char> Path => _path.AsSpan(0, _pathLength);

    /// <inheritdoc cref="SetDataRequest.Data" />
    public ReadOnlyMemory<byte> Data { get; set; }

    /// <inheritdoc cref="SetDataRequest.Version" />
    public int Version { get; set; }

    /// <summary>Returns a request that may be kept: a copy of a reused set, or else the request itself.</summary>
    public static IRequest Detach(IRequest request) => request is ReusedSet set
        ? new SetDataRequest(ZPath.Trusted(set.Path.ToString()), set.Data, set.Version)
        : request;

    /// <summary>Sets the path. Returns false unless it is valid, in ASCII and not too long.</summary>
    public bool TrySetPath(ReadOnlySpan<byte> path)
    {
        if (path.Length > LongestPath)
            return false;
        if (_path.Length < path.Length)
            _path = new char[path.Length];
        return Ascii.ToUtf16(path, _path, out _pathLength) == OperationStatus.Done
            && ZPathRules.FindFault(Path) is null;
    }
}
