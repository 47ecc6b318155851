using Coordination.Transports;

namespace Coordination.Ensemble.Connections;

/// <summary>A set that is still in the received bytes. Its path is not checked.</summary>
internal readonly ref struct PlainSet
{
    public RequestHeader Header { get; init; }

    public ReadOnlySpan<byte> Path { get; init; }

    public ReadOnlyMemory<byte> Data { get; init; }

    public int Version { get; init; }
}
