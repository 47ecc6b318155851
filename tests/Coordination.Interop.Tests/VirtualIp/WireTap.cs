using System.Globalization;

namespace Coordination.Interop.Tests.VirtualIp;

/// <summary>
/// Reads the advertisements and the gratuitous ARP of all hosts of the <see cref="Lab"/>, by Wireshark. IPv4 only.
/// </summary>
internal sealed class WireTap : IAsyncDisposable
{
    private readonly LabProcess _wireshark;

    private WireTap(LabProcess wireshark) => _wireshark = wireshark;

    /// <summary>Begins to capture. The lab needs <c>tshark</c>.</summary>
    public static async Task<WireTap> StartAsync(Lab lab)
    {
        LabProcess wireshark = lab.Start(
            Lab.Neighbour, "tshark", "-l", "-i", Lab.Interface, "-f", "arp or ip proto 112",
            "-Y", "vrrp or arp.isgratuitous", "-T", "fields",
            "-e", "frame.time_epoch", "-e", "eth.src", "-e", "vrrp.prio");
        await wireshark.WaitForAsync("Capture started");
        return new WireTap(wireshark);
    }

    /// <summary>Reads the next frames.</summary>
    public async Task<IReadOnlyList<WireFrame>> ReadAsync(int count)
    {
        var frames = new List<WireFrame>();
        while (frames.Count < count)
            frames.Add(await ReadAsync());
        return frames;
    }

    /// <summary>Reads the next frames, until a number of them are advertisements.</summary>
    public async Task<IReadOnlyList<WireFrame>> ReadAdvertisementsAsync(int count)
    {
        var frames = new List<WireFrame>();
        while (frames.Count(static frame => frame.Priority is not null) < count)
            frames.Add(await ReadAsync());
        return frames;
    }

    /// <summary>Reads until a host resigns. Its last advertisement is the last of the frames.</summary>
    public async Task<IReadOnlyList<WireFrame>> ReadUntilResignationAsync(int host)
    {
        var frames = new List<WireFrame>();
        do
            frames.Add(await ReadAsync());
        while (frames[^1].Host != host || frames[^1].Priority != 0);
        return frames;
    }

    public ValueTask DisposeAsync() => _wireshark.DisposeAsync();

    private async Task<WireFrame> ReadAsync()
    {
        string[] fields;
        do
            fields = (await _wireshark.ReadAsync()).Split('\t');
        while (fields.Length != 3); // Wireshark also writes about itself.

        double epoch = double.Parse(fields[0], CultureInfo.InvariantCulture);
        return new WireFrame(
            DateTime.UnixEpoch.AddSeconds(epoch),
            fields[1][^1] - '0',
            fields[2].Length == 0 ? null : int.Parse(fields[2], CultureInfo.InvariantCulture));
    }
}
