using System.Diagnostics;
using System.Text;
using Coordination.Interop.Tests.Tcp;
using Coordination.Interop.Tests.ZooKeeper;
using Coordination.Recipes.Naming;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Interop.Tests.Recipes;

/// <summary>
/// Curator's service discovery fails for all instances of a name if one has a payload that it cannot read: it reads
/// ours, as what they are.
/// </summary>
public sealed class CuratorPayloadsTests
{
    private const string Services = "/interop/payloads";
    private const string Everything =
        "{scheme}://{address}:{port}/{name}/{id}?{ssl-port}{[}{ service-type }{]}{unknown}{registration-time-utc}";

    [Fact]
    public async Task Java_reads_payloads_and_addresses_as_we_mean_them()
    {
        Counterpart.Require(CuratorInstallation.Missing);
        await using OurServer server = OurServer.Start();
        await using CoordinationClient client =
            await CoordinationClient.ConnectAsync(new TcpTransport(ConnectionString.Parse(server.ConnectString)));
        ServiceDirectory services = client.Services(Services, new ServiceOptions { Layout = ServiceLayout.Curator });
        ServiceDirectory texts = client.Services(Services, new ServiceOptions { Layout = ServiceLayout.CuratorText });
        var ours = new ServiceInstance
        {
            Name = "details",
            Id = "ours",
            Address = "10.0.0.2",
            Port = 80,
            UriSpec = Everything,
            Payload = """{"@class":"CuratorPayloads$Details","text":"of ours","number":8}""",
            RegisteredAt = DateTimeOffset.FromUnixTimeMilliseconds(5),
        };
        await using ServiceRegistration first = await services.RegisterAsync(ours);
        await using ServiceRegistration map = await services.RegisterAsync(
            ours with { Name = "maps", SslPort = 443, Payload = """{"a": 1, "b": ["x"]}""" });
        await using ServiceRegistration text = await texts.RegisterAsync(
            ours with { Name = "texts", Payload = """{"a": 1}""" });

        ProcessStartInfo start =
            CuratorInstallation.Java([PathOf("CuratorPayloads.java"), server.ConnectString, Services]);
        using Process curator = Process.Start(start)!; // Not null: no shell is asked to start it.
        Task<string> errors = curator.StandardError.ReadToEndAsync();
        string? begun = await curator.StandardOutput.ReadLineAsync();
        Assert.True(begun == "ready", begun is null ? await errors : begun);
        ServiceInstance java =
            Assert.Single((await services.GetAsync("details")).Instances, instance => instance.Id == "java");
        await using ServiceRegistration copy = await services.RegisterAsync(java with { Id = "copy" });

        Assert.Equal(
            $"copy=of Java/7 {Address(copy)};java=of Java/7 {java.ToUri().OriginalString};"
            + $"ours=of ours/8 {Address(first)};",
            await AskAsync(curator, "details"));
        ServiceInstance both = Assert.Single((await services.GetAsync("maps")).Instances);
        Assert.StartsWith("https://10.0.0.2:80/", both.ToUri().OriginalString, StringComparison.Ordinal);
        Assert.Equal($"ours={{a=1, b=[x]}} {both.ToUri().OriginalString};", await AskAsync(curator, "maps"));
        Assert.Equal($$"""ours={"a": 1} {{Address(text)}};""", await AskAsync(curator, "texts"));
        Assert.Equal("https://10.0.0.1:8443/{dynamic}", java.ToUri().OriginalString);
        Assert.Equal(
            (await ReadAsync(client, "java")).Replace("\"id\":\"java\"", "\"id\":\"copy\"", StringComparison.Ordinal),
            await ReadAsync(client, "copy"));

        curator.StandardInput.Close();
        await curator.WaitForExitAsync();
        Assert.True(curator.ExitCode == 0, await errors);
    }

    private static string Address(ServiceRegistration registration) =>
        registration.Instance.ToUri().OriginalString;

    private static async Task<string> ReadAsync(CoordinationClient client, string id) =>
        Encoding.UTF8.GetString((await client.GetAsync($"{Services}/details/{id}")).Data.Span);

    private static async Task<string?> AskAsync(Process curator, string name)
    {
        await curator.StandardInput.WriteLineAsync(name);
        return await curator.StandardOutput.ReadLineAsync();
    }

    private static string PathOf(string file) => Path.Combine(AppContext.BaseDirectory, "Contenders", file);
}
