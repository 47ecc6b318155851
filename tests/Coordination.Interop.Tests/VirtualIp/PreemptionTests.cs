namespace Coordination.Interop.Tests.VirtualIp;

/// <summary>
/// The priorities of our sample on host 1 and of keepalived on host 2 decide who owns the address while both live.
/// </summary>
public sealed class PreemptionTests
{
    private static readonly Dialect Usual = Dialect.Of("version 3");
    private static readonly Dialect Patient = Usual.Patient;

    [Fact]
    public async Task A_host_with_priority_255_does_not_wait()
    {
        await using Lab lab = await Lab.CreateAsync();

        await using LabProcess ours = lab.StartOurs(1, Usual.ArgumentsFor(priority: 255));

        string first = await ours.WaitForAsync("\"event\":\"state\"");
        Assert.Contains(StateLines.OursOwns, first, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("version 3")]
    [InlineData("virtual MAC")]
    public async Task An_address_owner_that_sends_from_the_address_gets_it_back_once_the_operator_allows_it(string name)
    {
        const string Setting = $"/proc/sys/net/ipv4/conf/{Lab.Interface}/accept_local";
        await using Lab lab = await Lab.CreateForSlowTestAsync("keepalived");
        Dialect dialect = Dialect.Of(name).Patient;
        string configuration = $"{dialect.ConfigurationFor(priority: 255)}\nmcast_src_ip 10.99.0.100";
        await using LabProcess first = await lab.StartKeepalivedAsync(2, configuration);
        await first.WaitForAsync(StateLines.KeepalivedOwns);
        await using LabProcess ours = lab.StartOurs(1, dialect.ArgumentsFor(priority: 250));
        await ours.WaitForAsync(StateLines.OursListens);
        await first.EndAsync();
        await ours.WaitForAsync(StateLines.OursOwns);

        await using LabProcess change = lab.Start(1, "sh", "-c", $"cat {Setting}; echo 1 > {Setting}; cat {Setting}");
        Assert.Equal(("0", "1"), (await change.ReadAsync(), await change.ReadAsync()));
        await using LabProcess second = await lab.StartKeepalivedAsync(2, configuration);

        Assert.Contains("10.99.0.100", await ours.WaitForAsync(StateLines.OursListens), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_priority_that_is_typed_in_moves_the_address()
    {
        await using Lab lab = await Lab.CreateAsync("keepalived");
        await using OwnerWatch owners = await OwnerWatch.StartAsync(lab, Usual.VirtualAddress);
        await using LabProcess keepalived = await lab.StartKeepalivedAsync(2, Usual.ConfigurationFor(priority: 100));
        await owners.WaitForAsync(2);
        await using LabProcess ours = lab.StartOurs(1, Usual.ArgumentsFor(priority: 50));
        await ours.WaitForAsync(StateLines.OursListens);

        await ours.TypeAsync("priority 200");
        await owners.WaitForAsync(1);

        await ours.TypeAsync("priority 50");
        await owners.WaitForAsync(2);
    }

    [Theory]
    [InlineData("--preempt", "true")]
    [InlineData("--preempt-delay-ms", "1000")]
    public async Task A_better_host_takes_the_address_from_keepalived(params string[] choice)
    {
        await using Lab lab = await Lab.CreateForSlowTestAsync("keepalived");
        await using OwnerWatch owners = await OwnerWatch.StartAsync(lab, Usual.VirtualAddress);
        await using LabProcess keepalived = await lab.StartKeepalivedAsync(2, Usual.ConfigurationFor(priority: 100));
        await owners.WaitForAsync(2);

        await using LabProcess ours = lab.StartOurs(1, [.. Usual.ArgumentsFor(priority: 150), .. choice]);

        await owners.WaitForAsync(1);
    }

    [Theory]
    [InlineData("--preempt", "false")]
    [InlineData("--preempt-delay-ms", "600000")]
    public async Task A_better_host_that_must_wait_leaves_the_address_to_keepalived_while_it_lives(
        params string[] choice)
    {
        await using Lab lab = await Lab.CreateForSlowTestAsync("keepalived", "tshark");
        await using OwnerWatch owners = await OwnerWatch.StartAsync(lab, Patient.VirtualAddress);
        await using LabProcess keepalived = await lab.StartKeepalivedAsync(2, Patient.ConfigurationFor(priority: 100));
        await owners.WaitForAsync(2);
        await using LabProcess ours = lab.StartOurs(1, [.. Patient.ArgumentsFor(priority: 150), .. choice]);
        await ours.WaitForAsync(StateLines.OursListens);
        await using WireTap wire = await WireTap.StartAsync(lab);

        // After four of its advertisements a host that may preempt has done so.
        IReadOnlyList<WireFrame> frames = await wire.ReadAdvertisementsAsync(5);
        Assert.All(frames, static frame => Assert.Equal(2, frame.Host));

        await keepalived.EndAsync();
        await owners.WaitForAsync(1);
    }
}
