using System.Text;
using Coordination.Raft;
using Coordination.Testing;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Storage;

/// <summary>
/// The life of a data directory: processes that write to its log and end, one after the other, beside a model of what
/// the log must hold.
/// </summary>
internal sealed class StorageHistory
{
    private readonly SeededRandom _random;
    private readonly LaterWork _work = new();
    private SnapshotFiles? _snapshots;
    private LogModel _model = LogModel.Empty;
    private LogModel[] _possible = [LogModel.Empty];

    public StorageHistory(ulong seed)
    {
        _random = new SeededRandom(seed);
        Disk = new SimulatedDisk(_random.Fork("disk"));
    }

    public SimulatedDisk Disk { get; }

    /// <summary>Several processes, one after the other, each of which ends at some operation of the disk.</summary>
    public static void Live(ulong seed)
    {
        var random = new SeededRandom(seed);
        var history = new StorageHistory(seed);
        for (int life = 0; life < 8; life++)
        {
            history.Disk.Plan = (history.Disk.Steps + random.Next(1, 80), (DiskFault)random.Next(4));
            history.RunProcess(random.Next(20));
            history.Restart(random.Chance(0.5));
        }
    }

    /// <summary>Opens the log and writes to it, until the disk or the process fails or enough was done.</summary>
    public void RunProcess(int operations)
    {
        bool isFaulty = Disk.Plan.Fault != DiskFault.None;
        try
        {
            using DataDirectory directory = StorageWorld.OpenMember(Disk, Options());
            using WriteAheadLog log = WriteAheadLog.Open(directory, out RecoveredLog recovered);
            _model = Find(recovered);
            _snapshots = directory.Snapshots;
            _possible = [_model];
            for (int i = 0; i < operations; i++)
                DoAny(log);
        }
        catch (Exception error) when (isFaulty && error is ProcessStoppedException or StorageException)
        {
            // Which of the possible states is left shows at the next start.
        }
    }

    /// <summary>Ends the process or the machine. A copy of what is left must open, and have lost nothing.</summary>
    public void Restart(bool isPowerCut)
    {
        if (isPowerCut)
            Disk.CutPower();
        else
            Disk.Kill();

        using DataDirectory directory = StorageWorld.OpenMember(Disk.Copy(), Options());
        using WriteAheadLog log = WriteAheadLog.Open(directory, out RecoveredLog recovered);
        Find(recovered);

        // The snapshot is durable before the log speaks of it, and one of which it does not speak is as good.
        LogPosition loaded = directory.Snapshots.Load(recovered, FindFault);
        Assert.InRange(loaded.Index, recovered.Snapshot.Index, recovered.Last.Index);
        CheckWithoutFirst(recovered, firstNeeded: loaded.Index);
    }

    /// <summary>An opening that leaves out the first segments must find the same end of the log.</summary>
    private void CheckWithoutFirst(RecoveredLog whole, long firstNeeded)
    {
        using DataDirectory directory = StorageWorld.OpenMember(Disk.Copy());
        using WriteAheadLog log = WriteAheadLog.Open(directory, out RecoveredLog part, firstNeeded);

        Assert.InRange(part.Start.Index, whole.Start.Index, firstNeeded);
        Assert.True(whole.Holds(part.Start));
        Assert.Equal(
            StorageWorld.Describe(whole with { Start = part.Start, Entries = whole.After(part.Start).ToArray() }),
            StorageWorld.Describe(part));
    }

    private static string? FindFault(LogPosition position, IReadableFile file)
    {
        byte[] expected = Content(position);
        byte[] found = new byte[file.Length];
        file.Read(0, found);
        return found.AsSpan().SequenceEqual(expected) ? null : "It is another.";
    }

    private static byte[] Content(LogPosition position) => Encoding.ASCII.GetBytes($"{position}".PadRight(2000));

    private StorageOptions Options() => StorageWorld.Options(_random.NextUInt64()) with { Background = _work };

    private LogModel Find(RecoveredLog recovered)
    {
        string found = StorageWorld.Describe(recovered);
        Assert.Contains(found, _possible.Select(model => model.Describe()));
        return _possible.First(model => model.Describe() == found);
    }

    private void DoAny(WriteAheadLog log)
    {
        if (_random.Chance(0.3))
            _work.Run();
        int choice = _random.Next(12);
        if (choice == 0)
            TakeSnapshot(log);
        else if (choice == 1 && _random.Chance(0.3))
            InstallSnapshot(log);
        else
            Append(log);
        _possible = [_model];
    }

    private void TakeSnapshot(WriteAheadLog log)
    {
        Entry[] candidates = [.. _model.Entries.Where(entry => entry.Index > _model.Newer.Index)];
        if (candidates.Length == 0)
            return;
        LogPosition position = candidates[_random.Next(candidates.Length)].Position;
        LogModel next = _model.SnapshotAt(position);
        Save(position);
        _possible = [_model, next];
        log.SnapshotAt(position);
        _model = next;
    }

    private void InstallSnapshot(WriteAheadLog log)
    {
        var position = new LogPosition(
            _model.Newer.Index + _random.Next(1, 30), _model.Last.Term + 1);
        LogModel next = _model.InstalledAt(position);
        Save(position);
        _possible = [_model, next];
        log.InstalledAt(position);
        _model = next;
    }

    private void Save(LogPosition position)
    {
        using SnapshotFileWriter writer = _snapshots!.Create(position);
        byte[] content = Content(position);
        writer.Write(content.AsSpan(..700));
        writer.Write(content.AsSpan(700..));
        writer.Commit();
    }

    private void Append(WriteAheadLog log)
    {
        var writes = new LogWrite[_random.Next(1, 4)];
        List<LogModel> possible = [_model];
        for (int i = 0; i < writes.Length; i++)
        {
            writes[i] = AnyWrite(possible[^1]);
            possible.AddRange(possible[^1].Append(writes[i]));
        }

        _possible = [.. possible];
        log.Append(writes);
        _model = possible[^1];
    }

    private LogWrite AnyWrite(LogModel model)
    {
        long settled = Math.Max(model.Newer.Index, model.HardState.Commit);
        long? from = model.Last.Index > settled && _random.Chance(0.2)
            ? _random.NextInt64(settled + 1, model.Last.Index + 1)
            : null;
        long term = model.Last.Term + (from is null ? _random.Next(2) : 1);
        long first = from ?? model.Last.Index + 1;
        int count = _random.Next(from is null ? 0 : 1, 5);
        Entry[] entries = StorageWorld.Entries(first, first + count - 1, term, AnySize());
        long last = first + count - 1;
        HardState? state = count == 0 || _random.Chance(0.5)
            ? new HardState(term, (byte)_random.Next(4), Math.Max(model.HardState.Commit, _random.NextInt64(last + 1)))
            : null;
        return new LogWrite(state, from, entries);
    }

    private int AnySize() => _random.Next(10) switch
    {
        0 => _random.Next(3000, 12_000),
        < 4 => _random.Next(300, 1500),
        _ => _random.Next(60),
    };
}
