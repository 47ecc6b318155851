using System.Diagnostics;
using System.Net;
using Coordination.Requests;
using Coordination.Tests.Samples;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>The sample server in a process with little memory, with one znode as large as may be.</summary>
/// <param name="flags">Further flags of the server.</param>
public sealed class CappedServer(params string[] flags) : IAsyncLifetime
{
    private const string Cap = "DOTNET_GCHeapHardLimit=0x8000000"; // 128 MiB, in hexadecimal as .NET wants it.
    private const string Cores = "DOTNET_PROCESSOR_COUNT=2"; // Each polling thread makes an answer, then counts it.

    private Process? _process;
    private Task<string> _errors = Task.FromResult("");

    public IPEndPoint EndPoint { get; private set; } = new(IPAddress.None, 0);

    public async ValueTask InitializeAsync()
    {
        _process = SampleRun.StartBy(
            "env", [Cap, Cores], "Server", ["--client-port", "0", "--max-connections-per-address", "0", .. flags]);
        _errors = _process.StandardError.ReadToEndAsync();
        string ready = await _process.StandardOutput.ReadLineAsync() ?? "";
        EndPoint = IPEndPoint.Parse(ready["ready ".Length..]);
        await using RawClient client = await RawClient.OpenAsync(EndPoint);
        await client.RequestAsync(1, new CreateRequest("/large", new byte[1_000_000], Acl.Open, CreateMode.Persistent));
        Assert.Equal(ErrorCode.Ok, (await client.ReadHeaderAsync()).Code);
    }

    /// <summary>Demands that another client is served as ever.</summary>
    public async Task AssertServesAsync()
    {
        await using RawClient honest = await RawClient.OpenAsync(EndPoint);
        await honest.RequestAsync(1, new SetDataRequest("/large", new byte[1_000_000], -1));
        Assert.Equal(ErrorCode.Ok, (await honest.ReadHeaderAsync()).Code);
        await honest.RequestAsync(2, new GetDataRequest("/large"));
        Assert.Equal(ErrorCode.Ok, (await honest.ReadHeaderAsync()).Code);
    }

    /// <summary>Ends the server. A lack of memory only closes a connection, so its log has to show it.</summary>
    public async ValueTask DisposeAsync()
    {
        _process?.Kill();
        string errors = await _errors;
        _process?.Dispose();
        Assert.False(errors.Contains(nameof(OutOfMemoryException), StringComparison.Ordinal), errors);
    }
}
