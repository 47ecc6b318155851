using System.Buffers;
using Coordination.Load.Disks;
using Coordination.Load.Raw;

namespace Coordination.Load.Servers;

/// <summary>The group commit of a durable <see cref="BareServer"/>. It holds answers until a sync is done.</summary>
internal sealed class BareCommits(BareLog log)
{
    private readonly ArrayBufferWriter<byte> _requests = new();
    private readonly ArrayBufferWriter<byte> _answers = new();
    private readonly List<(RawSocket Socket, Range Answers)> _waiting = [];

    /// <summary>Adds the requests of one receive to the next commit.</summary>
    public void Add(RawSocket socket, ReadOnlySpan<byte> requests, ReadOnlySpan<byte> answers)
    {
        _waiting.Add((socket, _answers.WrittenCount..(_answers.WrittenCount + answers.Length)));
        _requests.Write(requests);
        _answers.Write(answers);
    }

    /// <summary>Makes all added requests durable, and sends their answers.</summary>
    public void Commit()
    {
        if (_waiting.Count == 0)
            return;
        log.Commit(_requests.WrittenSpan);
        foreach ((RawSocket socket, Range answers) in _waiting)
            socket.SendAll(_answers.WrittenSpan[answers]); // If the client has gone, the next receive says so.
        _waiting.Clear();
        _requests.ResetWrittenCount();
        _answers.ResetWrittenCount();
    }
}
