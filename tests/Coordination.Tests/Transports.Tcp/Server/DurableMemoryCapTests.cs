using Coordination.Requests;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>A durable server with little memory. Any of its threads may write an answer that has waited.</summary>
public sealed class DurableMemoryCapTests : IDisposable
{
    private const int Clients = 100;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("coordination-capped-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Long_answers_behind_writes_are_not_made_without_room()
    {
        await using var server = new CappedServer("--data", _folder.FullName);
        await server.InitializeAsync();
        var reads = new MultiReadRequest([.. Enumerable.Repeat<IRequest>(new GetDataRequest("/large"), 16)]);
        var clients = new List<RawClient>();
        for (int i = 0; i < Clients; i++)
            clients.Add(await RawClient.OpenAsync(server.EndPoint));

        foreach (RawClient client in clients)
        {
            await client.RequestAsync(1, new SetDataRequest("/", default, -1));
            await client.RequestAsync(2, reads);
        }

        foreach (RawClient client in clients)
            await client.WaitForByteOrEndAsync();
        await using RawClient modest = await RawClient.OpenAsync(server.EndPoint);
        await modest.RequestAsync(1, new SetDataRequest("/", default, -1));
        Assert.Equal(ErrorCode.Ok, (await modest.ReadHeaderAsync()).Code);
        foreach (RawClient client in clients)
            await client.DisposeAsync();
    }
}
