using Coordination.Ensemble;
using Coordination.Requests;
using Coordination.Tree.Commands;
using Coordination.Tree.Snapshots;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>A <see cref="HeldLog"/> that encodes and decodes commands, as the log of a replica does.</summary>
internal class EncodingLog : ICommandLog
{
    public HeldLog Held { get; } = new();

    /// <summary>The records of all sets.</summary>
    public List<string> Sets { get; } = [];

    /// <summary>Whether the last set has come on the short way.</summary>
    public bool WasShort { get; private set; }

    /// <summary>The greatest number of commands that it has held together.</summary>
    public int MostHeld { get; private set; }

    public bool OrdersAtOnce => false;

    public bool IsBusy { get; set; }

    public bool TryOrder(in Command command, object? origin, out Zxid zxid, out long timeMs)
    {
        var writer = new RecordWriter();
        CommandCodec.Write(writer, command);
        byte[] record = writer.Take(writer.Length).ToArray();
        if (command.Body.OpCode == OpCode.SetData)
            Sets.Add(Convert.ToHexString(record));
        WasShort = command.Body is ReusedSet;
        MostHeld = Math.Max(MostHeld, Held.Count + 1);

        Assert.True(CommandCodec.TryRead(record, out Command read, out _, set: this is Forgetful ? new() : null));
        return Held.TryOrder(read, origin, out zxid, out timeMs);
    }

    public bool TrySync(object origin) => false;

    /// <summary>Only this kind gets and returns a <see cref="ReusedSet"/>.</summary>
    public sealed class Forgetful : EncodingLog, IForgetfulLog
    {
        public CommandClock Clock { get; } = new(TimeProvider.System);
    }
}
