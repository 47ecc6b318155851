namespace Coordination.Testing;

/// <summary>A file with two contents: that in the operating system's memory and that on the disk.</summary>
internal sealed class SimulatedFile(byte[] content)
{
    private const int SectorBytes = 512;

    private readonly List<(int Start, int End)> _unsynced = [];
    private FileContent _memory = new(content);
    private FileContent _durable = new(content);
    private bool _hasFailedSync; // Then the contents may differ outside of the unsynced ranges.

    /// <summary>The content in memory. Whoever changes the array changes the file.</summary>
    public byte[] Bytes => _memory.ToArray();

    public int Length => _memory.Length;

    /// <summary>Whether a power cut would keep all written bytes.</summary>
    public bool IsSynced => _unsynced.Count == 0 && (!_hasFailedSync || _memory.Bytes.SequenceEqual(_durable.Bytes));

    /// <summary>Whether every read reports a device error, as for a worn-out sector.</summary>
    public bool IsUnreadable { get; set; }

    /// <summary>Reads as much as there is; returns the number of bytes.</summary>
    public int Read(long offset, Span<byte> into)
    {
        int length = (int)Math.Clamp(Length - offset, 0, into.Length);
        if (length > 0)
            _memory.Bytes.Slice((int)offset, length).CopyTo(into);
        return length;
    }

    public void Write(long offset, ReadOnlySpan<byte> bytes)
    {
        int end = (int)offset + bytes.Length;
        if (end > Length)
            Resize(end);
        bytes.CopyTo(_memory.Bytes[(int)offset..]);
        _unsynced.Add(((int)offset, end));
    }

    public void Resize(int length) => _memory.Resize(length);

    /// <summary>Takes the content of an old file, in memory and on the disk.</summary>
    public void Inherit(SimulatedFile old) => (_memory, _durable) = (new(old.Bytes), new(old.Bytes));

    public void Sync()
    {
        _durable.Resize(Length);
        foreach ((int start, int end) in _unsynced)
            Copy(_memory.Bytes, _durable.Bytes, start, end);
        _unsynced.Clear();
    }

    /// <summary>Flips one bit, in memory and on the disk.</summary>
    public void Flip(int bit)
    {
        foreach (FileContent copy in new[] { _memory, _durable }.Where(copy => bit / 8 < copy.Length))
            copy.Bytes[bit / 8] ^= (byte)(1 << (bit % 8));
    }

    /// <summary>Writes one sector over a random one, in memory and on the disk. That may change nothing.</summary>
    public void Misdirect(SeededRandom random)
    {
        int sectors = (Length + SectorBytes - 1) / SectorBytes;
        byte[] sector = new byte[SectorBytes];
        Read(random.Next(sectors) * SectorBytes, sector);
        int to = random.Next(sectors) * SectorBytes;
        foreach (FileContent copy in new[] { _memory, _durable }.Where(copy => to < copy.Length))
            Copy(sector, copy.Bytes[to..], 0, SectorBytes);
    }

    /// <summary>Fails a sync as Linux does: the data still reads back, but no later sync writes it.</summary>
    public void FailSync()
    {
        _unsynced.Clear();
        _hasFailedSync = true;
    }

    /// <summary>Keeps any of the unsynced sectors, each of them whole.</summary>
    public void CutPower(SeededRandom random)
    {
        int length = random.Chance(0.5) ? Length : _durable.Length;
        byte[] left = new byte[length];
        _durable.Bytes[..Math.Min(length, _durable.Length)].CopyTo(left);
        double chance = random.Next(3) / 2.0;
        foreach (int sector in _unsynced.SelectMany(Sectors).Distinct().Order())
        {
            if (random.Chance(chance))
                Copy(_memory.Bytes, left, sector * SectorBytes, (sector + 1) * SectorBytes);
        }

        _unsynced.Clear();
        _memory = new FileContent(left);
        _durable = new FileContent(left);
    }

    private static IEnumerable<int> Sectors((int Start, int End) range)
    {
        for (int sector = range.Start / SectorBytes; sector * SectorBytes < range.End; sector++)
            yield return sector;
    }

    // Either file may have become shorter since.
    private static void Copy(ReadOnlySpan<byte> from, Span<byte> to, int start, int end)
    {
        int length = Math.Min(end, Math.Min(from.Length, to.Length)) - start;
        if (length > 0)
            from.Slice(start, length).CopyTo(to[start..]);
    }
}
