using System.Globalization;
using System.Text.RegularExpressions;

namespace Coordination.Interop.Tests.VirtualIp;

/// <summary>
/// Notes which hosts of the <see cref="Lab"/> have an address. The kernel tells of the changes on all hosts in one
/// order. So a program that is late never makes it seem that two hosts had the address.
/// </summary>
internal sealed partial class OwnerWatch : IAsyncDisposable
{
    private readonly Lab _lab;
    private readonly string _address;
    private readonly LabProcess _kernel;
    private readonly HashSet<int> _owners = [];
    private DateTime _sharedSince;
    private int _marks;

    private OwnerWatch(Lab lab, string address)
    {
        _lab = lab;
        _address = address;
        _kernel = lab.Start(Lab.Neighbour, "env", "TZ=UTC", "ip", "-ts", "monitor", "all-nsid", "address");
    }

    /// <summary>When a host last got or lost the address, of all that was read.</summary>
    public DateTime ChangedAt { get; private set; }

    /// <summary>How many hosts had the address at once.</summary>
    public int MostOwners { get; private set; }

    /// <summary>The longest time for which more than one host had the address.</summary>
    public TimeSpan LongestOverlap { get; private set; }

    /// <param name="lab">The hosts. None of them has the address.</param>
    /// <param name="address">The address with its prefix.</param>
    public static async Task<OwnerWatch> StartAsync(Lab lab, string address)
    {
        var watch = new OwnerWatch(lab, address);
        try
        {
            await watch._kernel.WaitForChangeAsync(watch.Mark, watch.SetMarkAsync);
            return watch;
        }
        catch
        {
            await watch.DisposeAsync();
            throw;
        }
    }

    /// <summary>Waits until these hosts have the address, and no other.</summary>
    public async Task WaitForAsync(params int[] hosts)
    {
        while (!_owners.SetEquals(hosts))
            await ReadAsync();
    }

    /// <summary>Notes everything that has happened until the call.</summary>
    public async Task CatchUpAsync()
    {
        _marks++;
        await SetMarkAsync();
        string line;
        do
            line = await ReadAsync();
        while (!line.Contains(Mark, StringComparison.Ordinal));
    }

    /// <summary>Waits until an owner has just renewed the lifetime of the address.</summary>
    public async Task WaitForRenewalAsync()
    {
        await CatchUpAsync();
        DateTime before = ChangedAt;
        while (ChangedAt == before)
            await ReadAsync();
    }

    public ValueTask DisposeAsync() => _kernel.DisposeAsync();

    /// <summary>An address that host 3 gets for a moment, to find the place in the output.</summary>
    private string Mark => $"127.0.1.{_marks}/32";

    private Task SetMarkAsync() =>
        _lab.ConfigureAsync(Lab.Neighbour, $"address add {Mark} dev lo", $"address delete {Mark} dev lo");

    private async Task<string> ReadAsync()
    {
        string line = await _kernel.ReadAsync();
        if (line.Contains($" {_address} ", StringComparison.Ordinal))
            Note(Change().Match(line));
        return line;
    }

    // The kernel also tells when the lifetime of an address is renewed.
    private void Note(Match change)
    {
        ChangedAt = DateTime.Parse(
            change.Groups["at"].Value, CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal);
        if (_owners.Count < 2)
            _sharedSince = ChangedAt;
        else if (ChangedAt - _sharedSince > LongestOverlap)
            LongestOverlap = ChangedAt - _sharedSince;

        int host = int.Parse(change.Groups["host"].Value, CultureInfo.InvariantCulture);
        if (change.Groups["gone"].Success)
            _owners.Remove(host);
        else
            _owners.Add(host);
        MostOwners = Math.Max(MostOwners, _owners.Count);
    }

    // [2026-01-31T12:00:00.123456] [nsid 1]Deleted 2: lab0    inet 10.99.0.100/24 scope global lab0
    [GeneratedRegex(@"^\[(?<at>\S+)\] \[nsid (?<host>\d+)\](?<gone>Deleted )?")]
    private static partial Regex Change();
}
