using Coordination.Interop.Tests.Tcp;

namespace Coordination.Interop.Tests.Containers;

/// <summary>
/// A network for the containers of one engine. Its name has the number of its subnet, so no two bridges have the same
/// subnet. Otherwise a bridge that a killed run has left behind would get the packets.
/// </summary>
internal sealed class ContainerBridge : IAsyncDisposable
{
    private const int FirstNumber = 10;
    private const int LastNumber = 254;

    private ContainerBridge(int number)
    {
        Name = $"coordination{number}";
        Prefix = $"10.96.{number}.";
    }

    public string Name { get; }

    /// <summary>The beginning of the addresses in its subnet.</summary>
    public string Prefix { get; }

    /// <summary>Makes a bridge. Skips the test if this machine has no engine, or lets it make none.</summary>
    public static async Task<ContainerBridge> CreateAsync()
    {
        Counterpart.Require(EngineInstallation.Missing);
        for (int number = FirstNumber; ; number++)
        {
            var bridge = new ContainerBridge(number);
            string? fault = await TryAsync("link", "add", bridge.Name, "type", "bridge");
            if (number < LastNumber && fault?.Contains("File exists", StringComparison.Ordinal) == true)
                continue;
            Counterpart.Require(fault is null ? null : $"no bridge can be made here: {fault}.");
            Assert.Null(await TryAsync("address", "add", $"{bridge.Prefix}1/24", "dev", bridge.Name));
            Assert.Null(await TryAsync("link", "set", bridge.Name, "up"));
            return bridge;
        }
    }

    public async ValueTask DisposeAsync() => await TryAsync("link", "delete", Name);

    /// <summary>Runs <c>ip</c>. Returns why it has failed; null if it has not.</summary>
    private static async Task<string?> TryAsync(params string[] arguments) =>
        await OtherProgram.RunAsync("ip", arguments) switch
        {
            null => "ip is missing",
            { ExitCode: 0 } => null,
            { Errors: var errors } => errors.Trim(),
        };
}
