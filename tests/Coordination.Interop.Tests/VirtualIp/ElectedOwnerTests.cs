using System.Text.Json;

namespace Coordination.Interop.Tests.VirtualIp;

/// <summary>
/// An election decides which of two processes of our sample owns the address. They reach the server, on host 3, by a
/// network of its own.
/// </summary>
public sealed class ElectedOwnerTests
{
    private const string VirtualAddress = "10.99.0.100/24";
    private const string Address = "the network of the address", Server = "the network of the server";

    /// <summary>Without the server the next owner has to wait until a session has expired.</summary>
    public static TheoryData<string> Networks => TestScale.Factor == 1 ? [Address] : [Address, Server];

    [Theory, MemberData(nameof(Networks))]
    public async Task There_are_never_two_owners_while_a_network_is_cut(string name)
    {
        await using Lab lab = await Lab.CreateAsync();
        LabNetwork toServer = await ConnectToServerAsync(lab);
        LabNetwork network = name == Address ? lab.Link : toServer;
        await using LabProcess server = lab.StartServer(toServer.AddressOf(Lab.Neighbour));
        string[] arguments = await ArgumentsForAsync(server);
        await using OwnerWatch owners = await OwnerWatch.StartAsync(lab, VirtualAddress);
        await using LabProcess first = lab.StartOurs(1, arguments);
        long token = TokenOf(await first.WaitForAsync(StateLines.OursOwns));
        await using LabProcess second = lab.StartOurs(2, arguments);
        await second.WaitForAsync(StateLines.OursListens);

        await network.CutAsync(1);
        long nextToken = TokenOf(await second.WaitForAsync(StateLines.OursOwns));
        await network.HealAsync(1);
        await network.CutAsync(2);
        long lastToken;
        do
            lastToken = TokenOf(await first.WaitForAsync(StateLines.OursOwns));
        while (lastToken < nextToken); // After a pause it may have had another term before the first cut.
        await network.HealAsync(2);

        await owners.CatchUpAsync();
        Assert.Equal(1, owners.MostOwners);
        Assert.True(token < nextToken && nextToken < lastToken, $"{token}, {nextToken}, {lastToken}");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_process_that_freezes_or_dies_has_lost_the_address_before_the_next_one_owns_it(bool freezes)
    {
        await using Lab lab = await Lab.CreateForSlowTestAsync();
        LabNetwork toServer = await ConnectToServerAsync(lab);
        await using LabProcess server = lab.StartServer(toServer.AddressOf(Lab.Neighbour));
        string[] arguments = await ArgumentsForAsync(server);
        await using OwnerWatch owners = await OwnerWatch.StartAsync(lab, VirtualAddress);
        await using LabProcess first = lab.StartOurs(1, arguments);
        await first.WaitForAsync(StateLines.OursOwns);
        await using LabProcess second = lab.StartOurs(2, arguments);
        await second.WaitForAsync(StateLines.OursListens);

        // A process that is frozen within a renewal puts the address back for a moment when it wakes.
        await owners.WaitForRenewalAsync();
        await (freezes ? first.FreezeAsync() : first.KillAsync());
        await second.WaitForAsync(StateLines.OursOwns);
        if (freezes)
        {
            await first.ThawAsync();
            await first.WaitForAsync(StateLines.OursListens);
        }

        await owners.CatchUpAsync();
        Assert.Equal(1, owners.MostOwners);
    }

    private static async Task<LabNetwork> ConnectToServerAsync(Lab lab)
    {
        var network = new LabNetwork(lab, "lab1", "10.98.0");
        await network.SetUpAsync();
        return network;
    }

    private static async Task<string[]> ArgumentsForAsync(LabProcess server)
    {
        string[] ready = (await server.WaitForAsync("ready ")).Split(' ');
        return
        [
            "--vip", VirtualAddress, "--priority", "100", "--connect", ready[^1], "--path", "/vips/web",
            "--session-ms", "6000",
        ];
    }

    private static long TokenOf(string line)
    {
        using JsonDocument told = JsonDocument.Parse(line);
        return told.RootElement.GetProperty("token").GetInt64();
    }
}
