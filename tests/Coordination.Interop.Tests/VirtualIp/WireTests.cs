namespace Coordination.Interop.Tests.VirtualIp;

/// <summary>What the neighbour of our sample on host 1 and of keepalived on host 2 hears from them, and when.</summary>
public sealed class WireTests
{
    private const int IntervalMs = 100;

    private static readonly Dialect Usual = Dialect.Of("version 3");

    [Fact]
    public async Task A_new_owner_advertises_before_it_takes_and_announces_the_address()
    {
        await using Lab lab = await Lab.CreateAsync("tshark");
        await using OwnerWatch owners = await OwnerWatch.StartAsync(lab, Usual.VirtualAddress);
        await using WireTap wire = await WireTap.StartAsync(lab);

        await using LabProcess ours = lab.StartOurs(1, Usual.ArgumentsFor(priority: 100));
        await owners.WaitForAsync(1);

        IReadOnlyList<WireFrame> frames = await wire.ReadAsync(6);
        Assert.True(frames[0] is { Host: 1, Priority: 100 }, $"It began with {frames[0]}.");
        Assert.True(frames[0].At <= owners.ChangedAt, $"It had the address at {owners.ChangedAt:O}: {frames[0]}");
        Assert.All(frames.Skip(1), static frame => Assert.True(frame is { Host: 1, Priority: null }));
    }

    [Fact]
    public async Task Advertisements_come_at_their_interval()
    {
        await using Lab lab = await Lab.CreateForSlowTestAsync("tshark");
        await using LabProcess ours = lab.StartOurs(1, Usual.ArgumentsFor(priority: 255));
        await ours.WaitForAsync(StateLines.OursOwns);
        await using WireTap wire = await WireTap.StartAsync(lab);

        IReadOnlyList<WireFrame> frames = await wire.ReadAsync(30);

        // A busy machine delays some of them, but not most.
        WireFrame[] regular = [.. frames.Where(static frame => frame.Priority is not null)];
        double[] gapsMs =
            [.. regular.Zip(regular.Skip(1), static (one, next) => (next.At - one.At).TotalMilliseconds).Order()];
        Assert.InRange(gapsMs[gapsMs.Length / 2], IntervalMs / 2.0, IntervalMs * 2.0);
    }

    [Fact]
    public async Task A_backup_sends_nothing_even_when_it_ends()
    {
        await using Lab lab = await Lab.CreateForSlowTestAsync("keepalived", "tshark");
        Dialect patient = Dialect.Of("version 3").Patient;
        await using WireTap wire = await WireTap.StartAsync(lab);
        await using LabProcess keepalived = await lab.StartKeepalivedAsync(2, patient.ConfigurationFor(priority: 150));
        await keepalived.WaitForAsync(StateLines.KeepalivedOwns);
        await using LabProcess ours = lab.StartOurs(1, patient.ArgumentsFor(priority: 100));
        await ours.WaitForAsync(StateLines.OursListens);
        IReadOnlyList<WireFrame> before = await wire.ReadAdvertisementsAsync(5);

        Assert.Equal(0, await ours.EndAsync());

        await keepalived.EndAsync();
        IReadOnlyList<WireFrame> after = await wire.ReadUntilResignationAsync(2);
        Assert.All(before.Concat(after), static frame => Assert.Equal(2, frame.Host));
    }

    [Theory]
    [InlineData("version 3")]
    [InlineData("unicast")]
    public async Task An_owner_that_ends_resigns_once_with_its_last_advertisement(string name)
    {
        await using Lab lab = await Lab.CreateForSlowTestAsync("keepalived", "tshark");
        Dialect dialect = Dialect.Of(name).Patient;
        await using OwnerWatch owners = await OwnerWatch.StartAsync(lab, dialect.VirtualAddress);
        await using WireTap wire = await WireTap.StartAsync(lab);
        await using LabProcess ours = lab.StartOurs(1, dialect.ArgumentsFor(priority: 150));
        await ours.WaitForAsync(StateLines.OursOwns);
        await using LabProcess keepalived = await lab.StartKeepalivedAsync(2, dialect.ConfigurationFor(priority: 100));
        await keepalived.WaitForAsync(StateLines.KeepalivedListens);

        Assert.Equal(0, await ours.EndAsync());

        await owners.WaitForAsync(2);
        await keepalived.EndAsync();
        IReadOnlyList<WireFrame> frames = await wire.ReadUntilResignationAsync(2);
        WireFrame resignation = Assert.Single(frames, static frame => frame is { Host: 1, Priority: 0 });
        Assert.Equal(resignation, frames.Last(static frame => frame is { Host: 1, Priority: not null }));
    }

    [Fact]
    public async Task The_loser_of_a_split_answers_so_that_the_winner_announces_the_address_again()
    {
        await using Lab lab = await Lab.CreateForSlowTestAsync("keepalived", "tshark");
        await using WireTap wire = await WireTap.StartAsync(lab);
        Dialect dialect = Usual.Patient;
        await using LabProcess keepalived = await lab.StartKeepalivedAsync(2, dialect.ConfigurationFor(priority: 150));
        await keepalived.WaitForAsync(StateLines.KeepalivedOwns);
        await lab.Link.SplitAsync();
        await using LabProcess ours = lab.StartOurs(1, dialect.ArgumentsFor(priority: 100));
        await ours.WaitForAsync(StateLines.OursOwns);

        await lab.Link.JoinAsync();
        await ours.WaitForAsync(StateLines.OursListens);

        Assert.Equal(0, await ours.EndAsync());
        await keepalived.EndAsync();
        IReadOnlyList<WireFrame> frames = await wire.ReadUntilResignationAsync(2);
        WireFrame last = frames.Last(static frame => frame.Host == 1);
        Assert.Contains(frames, frame => frame is { Host: 2, Priority: null } && frame.At > last.At);
    }
}
