using System.Buffers;
using Coordination.Load.Raw;

namespace Coordination.Load.Servers;

/// <summary>The requests that share a sync in a durable <see cref="BareServer"/>, with their answers.</summary>
internal sealed class BareBatch
{
    private readonly ArrayBufferWriter<byte> _requests = new();
    private readonly ArrayBufferWriter<byte> _answers = new();
    private readonly List<(RawSocket Socket, Range Answers)> _waiting = [];

    public ReadOnlySpan<byte> Requests => _requests.WrittenSpan;

    /// <summary>The number of requests.</summary>
    public int Count { get; private set; }

    /// <summary>Adds the requests of one receive.</summary>
    public void Add(RawSocket socket, ReadOnlySpan<byte> requests, int count, ReadOnlySpan<byte> answers)
    {
        _waiting.Add((socket, _answers.WrittenCount..(_answers.WrittenCount + answers.Length)));
        _requests.Write(requests);
        _answers.Write(answers);
        Count += count;
    }

    /// <summary>Sends the answers, and empties the batch.</summary>
    public void Answer()
    {
        foreach ((RawSocket socket, Range answers) in _waiting)
            socket.SendAll(_answers.WrittenSpan[answers]); // If the client has gone, the next receive says so.
        _waiting.Clear();
        _requests.ResetWrittenCount();
        _answers.ResetWrittenCount();
        Count = 0;
    }
}
