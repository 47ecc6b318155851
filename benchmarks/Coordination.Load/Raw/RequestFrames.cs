using System.Globalization;
using Coordination.Requests;

namespace Coordination.Load.Raw;

/// <summary>
/// The requests of a plan as frames that are made in advance. So a load copies them instead of encoding them.
/// </summary>
internal sealed class RequestFrames
{
    private const string Digits = "D9";
    private const string FirstName = "000000000";

    private readonly LoadPlan _plan;
    private readonly byte[][] _gets;
    private readonly byte[][] _sets;
    private readonly byte[][] _creates;
    private readonly int[] _created;
    private readonly int[] _nameOffsets;
    private ulong _random = 88_172_645_463_325_252;

    public RequestFrames(LoadPlan plan)
    {
        _plan = plan;
        byte[] data = new byte[plan.DataLength];
        _gets = Frames(plan.Znodes, i => plan.Operation == LoadOperation.Exists
            ? RawConnection.Frame(new ExistsRequest(plan.Znode(i)))
            : RawConnection.Frame(new GetDataRequest(plan.Znode(i))));
        _sets = Frames(plan.Znodes, i => SetFrame(plan.Znode(i), data));
        _creates = plan.Operation == LoadOperation.Create
            ? Frames(plan.Connections, i => CreateFrame(plan.Parent(i) / FirstName, data))
            : [];
        _created = new int[_creates.Length];
        _nameOffsets = [.. Enumerable.Range(0, _creates.Length).Select(i => plan.Parent(i).Value.Length + 1)];
    }

    /// <summary>The next request of a connection. It is valid until the next call.</summary>
    public ReadOnlySpan<byte> Next(int connection) => _plan.Operation switch
    {
        LoadOperation.Create => NextCreate(connection),
        LoadOperation.Set => _sets[Draw(_sets.Length)],
        LoadOperation.Mix when Draw(100) >= _plan.ReadPercent => _sets[Draw(_sets.Length)],
        _ => _gets[Draw(_gets.Length)],
    };

    /// <summary>A request that creates a persistent znode with an open ACL, the default of all clients.</summary>
    public static byte[] CreateFrame(ZPath path, byte[] data) => RawConnection.Frame(
        new CreateRequest(path, data, Acl.Open, CreateMode.Persistent, WithStat: false));

    /// <summary>A request that sets the data of a znode, whatever its version is.</summary>
    public static byte[] SetFrame(ZPath path, byte[] data) => RawConnection.Frame(new SetDataRequest(path, data, -1));

    private static byte[][] Frames(int count, Func<int, byte[]> make) => [.. Enumerable.Range(0, count).Select(make)];

    private byte[] NextCreate(int connection)
    {
        byte[] frame = _creates[connection];
        WriteName(frame, _nameOffsets[connection], _created[connection]++);
        return frame;
    }

    // Behind length, xid, operation and the path's own length.
    private static void WriteName(byte[] frame, int offsetInPath, int name) =>
        name.TryFormat(frame.AsSpan((4 * sizeof(int)) + offsetInPath), out _, Digits, CultureInfo.InvariantCulture);

    // xorshift64, as drawing numbers must not take measurable time.
    private int Draw(int below)
    {
        _random ^= _random << 13;
        _random ^= _random >> 7;
        _random ^= _random << 17;
        return (int)((_random >> 32) * (uint)below >> 32);
    }
}
