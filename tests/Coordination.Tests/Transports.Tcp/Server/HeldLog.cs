using System.Collections.Concurrent;
using Coordination.Ensemble;
using Coordination.Tree.Commands;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>A log that commits when the test says so, below clients that come by sockets.</summary>
internal sealed class HeldLog : ICommandLog
{
    private readonly ConcurrentQueue<LoggedCommand> _proposed = new();
    private long _zxid;

    public bool OrdersAtOnce => false;

    /// <summary>The number of commands that are proposed, and not committed.</summary>
    public int Count => _proposed.Count;

    public bool TryOrder(in Command command, object? origin, out Zxid zxid, out long timeMs)
    {
        _proposed.Enqueue(new LoggedCommand(command, origin));
        (zxid, timeMs) = (Zxid.None, 0);
        return false;
    }

    public bool TrySync(object origin) => false;

    /// <summary>Commits whatever is proposed, until something has happened.</summary>
    public async Task<T> CommitUntilAsync<T>(CoordinationEnsemble ensemble, Task<T> happened)
    {
        while (!happened.IsCompleted)
        {
            while (!_proposed.IsEmpty)
                CommitOne(ensemble);
            await Task.Yield();
        }

        return await happened;
    }

    /// <summary>Waits until a number of commands is proposed, and commits the oldest one.</summary>
    public async Task CommitFirstOfAsync(CoordinationEnsemble ensemble, int proposed)
    {
        while (_proposed.Count < proposed)
            await Task.Yield();
        CommitOne(ensemble);
    }

    private void CommitOne(CoordinationEnsemble ensemble)
    {
        if (_proposed.TryDequeue(out LoggedCommand next))
            ensemble.Apply([next with { Command = next.Command with { Zxid = new Zxid(++_zxid) } }]);
    }
}
