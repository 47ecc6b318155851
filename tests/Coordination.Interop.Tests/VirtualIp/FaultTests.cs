namespace Coordination.Interop.Tests.VirtualIp;

/// <summary>
/// Our sample on host 1 and keepalived on host 2 freeze, die, or lose their link. Afterwards one of them owns the
/// address alone.
/// </summary>
public sealed class FaultTests
{
    private static readonly Dialect Usual = Dialect.Of("version 3");

    // With the usual 100 ms the backup takes over by itself if the owner is a third of a second late.
    private static readonly Dialect Patient = Usual.Patient;

    [Theory]
    [InlineData("0", 1, 2)]
    [InlineData("1", 2)]
    public async Task A_frozen_owner_does_not_keep_the_address_when_it_wakes(
        string lifetimeS, params int[] ownersMeanwhile)
    {
        await using Lab lab = await Lab.CreateForSlowTestAsync("keepalived");
        await using OwnerWatch owners = await OwnerWatch.StartAsync(lab, Patient.VirtualAddress);
        await using LabProcess ours = lab.StartOurs(
            1, [.. Patient.ArgumentsFor(priority: 100), "--vip-lifetime-s", lifetimeS]);
        await ours.WaitForAsync(StateLines.OursOwns);
        string configuration = Patient.ConfigurationFor(priority: 150) + "\nnopreempt";
        await using LabProcess keepalived = await lab.StartKeepalivedAsync(2, configuration);
        await keepalived.WaitForAsync(StateLines.KeepalivedListens);

        await ours.FreezeAsync();
        await owners.WaitForAsync(ownersMeanwhile);
        await ours.ThawAsync();

        await ours.WaitForAsync(StateLines.OursListens);
        await owners.CatchUpAsync();
        await owners.WaitForAsync(2);
    }

    [Theory]
    [InlineData(150, 1, 2)]
    [InlineData(100, 2, 1)]
    public async Task A_host_without_a_link_leaves_the_address_to_the_other_one(int priority, int better, int other)
    {
        await using Lab lab = await Lab.CreateForSlowTestAsync("keepalived");
        await using OwnerWatch owners = await OwnerWatch.StartAsync(lab, Usual.VirtualAddress);
        await using LabProcess keepalived = await lab.StartKeepalivedAsync(2, Usual.ConfigurationFor(priority: 125));
        await using LabProcess ours = lab.StartOurs(1, Usual.ArgumentsFor(priority));
        await ours.WaitForAsync(StateLines.OursListens);
        await owners.WaitForAsync(better);

        await lab.Link.CutAsync(better);
        await owners.WaitForAsync(other);

        await lab.Link.HealAsync(better);
        await owners.WaitForAsync(better);
    }

    [Theory]
    [InlineData(150, 1)]
    [InlineData(100, 2)]
    public async Task After_a_split_the_better_host_keeps_the_address(int priority, int better)
    {
        await using Lab lab = await Lab.CreateForSlowTestAsync("keepalived");
        await using OwnerWatch owners = await OwnerWatch.StartAsync(lab, Usual.VirtualAddress);
        await using LabProcess keepalived = await lab.StartKeepalivedAsync(2, Usual.ConfigurationFor(priority: 125));
        await using LabProcess ours = lab.StartOurs(1, Usual.ArgumentsFor(priority));
        await ours.WaitForAsync(StateLines.OursListens);
        await owners.WaitForAsync(better);

        await lab.Link.SplitAsync();
        await owners.WaitForAsync(1, 2);

        await lab.Link.JoinAsync();
        await owners.WaitForAsync(better);
    }

    [Fact]
    public async Task Two_hosts_never_have_the_address_for_longer_than_a_backup_waits()
    {
        await using Lab lab = await Lab.CreateForSlowTestAsync("keepalived");
        string[] arguments = [.. Patient.ArgumentsFor(priority: 150), "--vip-lifetime-s", "1"];
        await using OwnerWatch owners = await OwnerWatch.StartAsync(lab, Patient.VirtualAddress);
        await using LabProcess keepalived = await lab.StartKeepalivedAsync(2, Patient.ConfigurationFor(priority: 100));
        await owners.WaitForAsync(2);

        await using LabProcess first = lab.StartOurs(1, arguments);
        await owners.WaitForAsync(1);
        await first.KillAsync();
        await owners.WaitForAsync(2);

        await using LabProcess second = lab.StartOurs(1, arguments);
        await owners.WaitForAsync(1);
        await second.FreezeAsync();
        await owners.WaitForAsync(2);
        await second.ThawAsync();
        await owners.WaitForAsync(1);
        await second.EndAsync();
        await owners.WaitForAsync(2);

        // Active_Down_Interval of keepalived: three intervals, and (256 - 100) / 256 of one (RFC 9568 §6.1).
        Assert.InRange(owners.LongestOverlap, TimeSpan.Zero, TimeSpan.FromMilliseconds(3 * 2000 + 1218));
    }
}
