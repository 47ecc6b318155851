namespace Coordination.Interop.Tests.VirtualIp;

/// <summary>Our sample on host 1 shares an address with Debian's keepalived on host 2.</summary>
public sealed class KeepalivedTests
{
    public static TheoryData<string> Dialects => ["version 3", "version 2", "IPv6", "unicast", "virtual MAC"];

    [Theory, MemberData(nameof(Dialects))]
    public async Task We_take_over_when_keepalived_dies_and_give_up_when_it_is_back(string name)
    {
        await using Lab lab = await Lab.CreateAsync("keepalived");
        var dialect = Dialect.Of(name);
        string configuration = dialect.ConfigurationFor(priority: 150);
        await using LabProcess first = await lab.StartKeepalivedAsync(2, configuration);
        await first.WaitForAsync(StateLines.KeepalivedOwns);
        await using LabProcess ours = lab.StartOurs(1, dialect.ArgumentsFor(priority: 100));
        await ours.WaitForAsync(StateLines.OursListens);
        await AssertListensAsync(ours, () => lab.HasAsync(1, dialect.VirtualAddress));

        await first.KillAsync();
        await AssertOwnsAsync(ours, () => lab.HasAsync(1, dialect.VirtualAddress));

        await using LabProcess second = await lab.StartKeepalivedAsync(2, configuration);
        await second.WaitForAsync(StateLines.KeepalivedOwns);
        await ours.WaitForAsync(StateLines.OursListens);
        await AssertListensAsync(ours, () => lab.HasAsync(1, dialect.VirtualAddress));
    }

    [Theory, MemberData(nameof(Dialects))]
    public async Task Keepalived_takes_over_when_we_stop(string name)
    {
        await using Lab lab = await Lab.CreateAsync("keepalived");
        var dialect = Dialect.Of(name);
        await using LabProcess ours = lab.StartOurs(1, dialect.ArgumentsFor(priority: 150));
        await ours.WaitForAsync(StateLines.OursOwns);
        await using LabProcess keepalived = await lab.StartKeepalivedAsync(2, dialect.ConfigurationFor(priority: 100));
        await keepalived.WaitForAsync(StateLines.KeepalivedListens);

        Assert.Equal(0, await ours.EndAsync());

        await keepalived.WaitForAsync(StateLines.KeepalivedOwns);
        Assert.False(await lab.HasAsync(1, dialect.VirtualAddress));
    }

    [Fact]
    public async Task Only_the_owner_forwards_what_is_sent_to_the_virtual_MAC()
    {
        const string Forwarding = "/proc/sys/net/ipv4/conf/vr4-51-*/forwarding";
        await using Lab lab = await Lab.CreateForSlowTestAsync("keepalived");
        var dialect = Dialect.Of("virtual MAC");
        await using LabProcess router = lab.Start(
            1, "sh", "-c", "echo 1 > /proc/sys/net/ipv4/ip_forward; cat /proc/sys/net/ipv4/ip_forward");
        Assert.Equal("1", await router.ReadAsync());
        await using LabProcess keepalived = await lab.StartKeepalivedAsync(2, dialect.ConfigurationFor(priority: 150));
        await keepalived.WaitForAsync(StateLines.KeepalivedOwns);
        await using LabProcess ours = lab.StartOurs(1, dialect.ArgumentsFor(priority: 100));
        await ours.WaitForAsync(StateLines.OursListens);
        await AssertListensAsync(ours, ForwardsAsync);

        await keepalived.KillAsync();

        await AssertOwnsAsync(ours, ForwardsAsync);

        async Task<bool> ForwardsAsync()
        {
            await using LabProcess shown = lab.Start(1, "sh", "-c", $"cat {Forwarding}");
            string forwards = await shown.ReadAsync();
            Assert.True(forwards is "0" or "1", forwards);
            return forwards == "1";
        }
    }

    [Fact]
    public async Task A_better_host_with_another_password_is_not_heard()
    {
        await using Lab lab = await Lab.CreateForSlowTestAsync("keepalived");
        var dialect = Dialect.Of("version 2");
        await using OwnerWatch owners = await OwnerWatch.StartAsync(lab, dialect.VirtualAddress);
        string configuration = dialect.ConfigurationFor(priority: 150);
        await using LabProcess keepalived = await lab.StartKeepalivedAsync(
            2, configuration.Replace("secret", "another", StringComparison.Ordinal));
        await owners.WaitForAsync(2);

        await using LabProcess ours = lab.StartOurs(1, dialect.ArgumentsFor(priority: 100));

        await owners.WaitForAsync(1, 2);
    }

    /// <summary>
    /// Checks that a host that listens does nothing of what an owner does. If keepalived is late, the host becomes the
    /// owner for a moment, and says when it listens again.
    /// </summary>
    private static async Task AssertListensAsync(LabProcess ours, Func<Task<bool>> isAsOwner)
    {
        while (await isAsOwner())
            await ours.WaitForAsync(StateLines.OursListens);
    }

    /// <summary>
    /// Checks that a host does what an owner does, once it says that it owns. If it has been late and has given up the
    /// address, it says so, and says again when it owns.
    /// </summary>
    private static async Task AssertOwnsAsync(LabProcess ours, Func<Task<bool>> isAsOwner)
    {
        await ours.WaitForAsync(StateLines.OursOwns);
        while (!await isAsOwner())
        {
            await ours.WaitForAsync(StateLines.OursListens);
            await ours.WaitForAsync(StateLines.OursOwns);
        }
    }
}
