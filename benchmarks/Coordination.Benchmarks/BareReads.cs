using System.Globalization;
using System.Runtime.InteropServices;

namespace Coordination.Benchmarks;

/// <summary>
/// The least that a store does for a read among 1,000,000 znodes, without any code of the library. It reads the
/// caller's path, one entry of an index and one record, under one lock. So it shows what the memory of this machine
/// allows for <see cref="UniformReads"/>.
/// </summary>
internal sealed class BareReads
{
    private const int RecordBytes = 176;
    private const int IndexBits = 21;

    private readonly Lock _gate = new();
    private readonly string[] _paths = new string[World.ZnodeCount];
    private readonly int[] _index = new int[1 << IndexBits];
    private readonly byte[] _records = new byte[World.ZnodeCount * RecordBytes];
    private int _next;

    public BareReads()
    {
        Random.Shared.NextBytes(_records);
        for (int i = 0; i < _paths.Length; i++)
        {
            _paths[i] = string.Create(CultureInfo.InvariantCulture, $"/d{i / 1_000:D4}/z{i % 1_000:D4}");
            _index[PlaceOf(_paths[i])] = i; // Paths with the same place share a record. Nothing is compared.
        }

        new Random(1).Shuffle(_paths);
    }

    /// <summary>The data of the last read.</summary>
    public byte[] Last { get; private set; } = [];

    public void Read()
    {
        foreach (string path in _paths.AsSpan(_next, UniformReads.ReadsPerCall))
        {
            lock (_gate)
                Last = _records.AsSpan(_index[PlaceOf(path)] * RecordBytes, World.DataLength).ToArray();
        }

        _next = (_next + UniformReads.ReadsPerCall) % World.ZnodeCount;
    }

    private static int PlaceOf(string path)
    {
        ulong hash = 0;
        foreach (ulong four in MemoryMarshal.Cast<char, ulong>(path))
            hash = (hash ^ (hash >> 32) ^ four) * 0x9e3779b97f4a7c15;
        return (int)(hash >> (64 - IndexBits));
    }
}
