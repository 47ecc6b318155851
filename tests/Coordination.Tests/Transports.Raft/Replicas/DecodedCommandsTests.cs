using System.Runtime.CompilerServices;
using Coordination.Raft;
using Coordination.Requests;
using Coordination.Transports.Raft.Replicas;
using Coordination.Tree.Commands;
using Coordination.Tree.Security;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class DecodedCommandsTests
{
    [Fact]
    public void The_payload_of_an_applied_set_leaves_the_memory()
    {
        var decoded = new DecodedCommands(cluster: default, areReplayed: false) { TimeMs = 0 };
        WeakReference payload = AddSet(decoded);

        decoded.Clear();
        GC.Collect();

        Assert.False(payload.IsAlive);
        GC.KeepAlive(decoded);
    }

    // Not inlined, so that nothing of the payload is left on the stack of the caller.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference AddSet(DecodedCommands decoded)
    {
        var set = new SetDataRequest("/a", new byte[10], Version: -1);
        var command = new Command(default, 0, SessionId.None, 0, 0, 0, Identities.Anonymous, set);
        byte[] payload = new PayloadBuffer().Write(new EntryOrigin(Replica: 1, Number: 1), command).ToArray();
        decoded.Add([new Entry(index: 2, term: 1, EntryKind.Command, payload)]);
        Assert.IsType<ReusedSet>(decoded.All[0].Command.Body);
        return new WeakReference(payload);
    }
}
