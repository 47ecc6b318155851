using System.Diagnostics;
using Coordination.Interop.Tests.Tcp;
using Coordination.Tests.Samples;

namespace Coordination.Interop.Tests.VirtualIp;

/// <summary>
/// Three hosts on one link: network namespaces of this machine. Hosts 1 and 2 can own an address. Host 3 is their
/// neighbour, and the switch between them. Nothing of the machine's own network is changed. All hosts call the
/// interface <see cref="Interface"/>. A test may ask for other hosts in the place of 1 and 2.
/// </summary>
internal sealed class Lab : IAsyncDisposable
{
    public const string Interface = "lab0";
    public const int Neighbour = 3;

    private static readonly string[] Folders = ["/usr/sbin", "/usr/bin", "/sbin", "/bin"];
    private static int _count;

    private DirectoryInfo? _folder;
    private int _keepalivedCount;

    private Lab(string name, int[] hosts)
    {
        (Name, Hosts) = (name, hosts);
        Link = new LabNetwork(this, Interface, "10.99.0");
    }

    /// <summary>The name by which another process finds the lab.</summary>
    public string Name { get; }

    /// <summary>The hosts besides <see cref="Neighbour"/>.</summary>
    public IReadOnlyList<int> Hosts { get; }

    /// <summary>The link, which can be cut.</summary>
    public LabNetwork Link { get; }

    /// <summary>Sets the hosts up, or skips the test if that is not possible.</summary>
    /// <param name="programs">The programs of others that the test needs.</param>
    public static Task<Lab> CreateAsync(params string[] programs) => CreateAsync([1, 2], programs);

    /// <summary>The same with other hosts besides <see cref="Neighbour"/>. Their numbers have one digit.</summary>
    public static async Task<Lab> CreateAsync(int[] hosts, string[] programs)
    {
        Counterpart.Require(FindWhatIsMissing(["ip", "setpriv", .. programs]));
        var lab = new Lab($"lab{Environment.ProcessId}-{Interlocked.Increment(ref _count)}", hosts);
        try
        {
            (int exitCode, _, string errors) = await RunAsync("", "ip", "netns", "add", lab.HostOf(Neighbour));
            Counterpart.Require(exitCode == 0 ? null : $"there are no network namespaces here: {errors.Trim()}.");
            await lab.SetUpAsync();
            return lab;
        }
        catch
        {
            await lab.DisposeAsync();
            throw;
        }
    }

    /// <summary>
    /// The same for a test that takes several seconds. At scale 1, the default, such a test is skipped.
    /// </summary>
    /// <inheritdoc cref="CreateAsync(string[])" />
    public static Task<Lab> CreateForSlowTestAsync(params string[] programs)
    {
        TestScale.SkipIfQuick();
        return CreateAsync(programs);
    }

    /// <summary>A lab that another process has set up, and will dispose.</summary>
    public static Lab Find(string name, int[] hosts) => new(name, hosts);

    /// <summary>The name of a host's namespace.</summary>
    public string HostOf(int number) => $"{Name}-{number}";

    /// <summary>Whether a host has an address on its interface, or on one above it.</summary>
    public async Task<bool> HasAsync(int host, string address)
    {
        string shown = await RequireAsync("", "ip", "-n", HostOf(host), "-o", "address", "show");
        return shown.Contains($" {address} ", StringComparison.Ordinal);
    }

    /// <summary>Changes the network of a host.</summary>
    /// <param name="host">The host.</param>
    /// <param name="commands">Commands of <c>ip</c>, which are carried out in this order.</param>
    public Task ConfigureAsync(int host, params string[] commands) =>
        RequireAsync(string.Join('\n', commands), "ip", "-n", HostOf(host), "-batch", "-");

    /// <summary>Starts our sample on a host with some of root's capabilities.</summary>
    /// <param name="host">The host: 1 or 2.</param>
    /// <param name="capabilities">The capabilities, as setpriv takes them.</param>
    /// <param name="arguments">The arguments of the sample.</param>
    public Process StartRestricted(int host, string capabilities, params string[] arguments) => SampleRun.StartBy(
        "ip",
        ["netns", "exec", HostOf(host), "setpriv", $"--bounding-set={capabilities}", "env", "--default-signal=HUP"],
        "VirtualIp",
        ["--interface", Interface, .. arguments]);

    /// <summary>Starts our sample on a host with the two capabilities that it needs, and no other.</summary>
    public LabProcess StartOurs(int host, params string[] arguments) =>
        new(StartRestricted(host, "-all,+net_admin,+net_raw", arguments));

    /// <summary>Starts our sample on a host that can be a gateway.</summary>
    /// <param name="host">The host: 1 or 2.</param>
    /// <param name="priority">Its priority.</param>
    /// <param name="addresses">The inner and the outer address of the gateway.</param>
    public LabProcess StartGateway(int host, string priority, params string[] addresses) => new(SampleRun.StartBy(
        "ip", ["netns", "exec", HostOf(host)], "VirtualIp", ["gateway", priority, .. addresses]));

    /// <summary>Starts our server on host 3. It writes <c>ready ADDRESS:PORT</c>.</summary>
    /// <param name="address">The address of host 3 for clients.</param>
    public LabProcess StartServer(string address) => new(SampleRun.StartBy(
        "ip", ["netns", "exec", HostOf(Neighbour)], "Server", "--address", address, "--client-port", "0"));

    /// <summary>Starts keepalived on a host.</summary>
    /// <param name="host">The host: 1 or 2.</param>
    /// <param name="configuration">What its VRRP instance has besides the interface.</param>
    public async Task<LabProcess> StartKeepalivedAsync(int host, string configuration)
    {
        // Its own folder: one that was killed leaves files that say that it runs.
        _folder ??= Directory.CreateTempSubdirectory("coordination-lab-");
        string folder = _folder.CreateSubdirectory($"keepalived-{++_keepalivedCount}").FullName;
        string file = Path.Combine(folder, "keepalived.conf");
        string text = $"vrrp_instance V {{\n  interface {Interface}\n  state BACKUP\n{configuration}\n}}\n";
        await File.WriteAllTextAsync(file, text);
        return Start(
            host, "keepalived", "--dont-fork", "--log-console", "--no-syslog", "--vrrp",
            "--use-file", file, "--pid", Path.Combine(folder, "keepalived.pid"),
            "--vrrp_pid", Path.Combine(folder, "vrrp.pid"));
    }

    /// <summary>Starts another program on a host. Its errors are lines of its output.</summary>
    public LabProcess Start(int host, params string[] command)
    {
        string[] words = ["netns", "exec", HostOf(host), "sh", "-c", "exec \"$0\" \"$@\" 2>&1", .. command];
        var start = new ProcessStartInfo("ip", words) { RedirectStandardOutput = true };
        return new LabProcess(Process.Start(start)!); // Not null: no shell is asked to start it.
    }

    public async ValueTask DisposeAsync()
    {
        // The interfaces go with their namespaces.
        foreach (int host in Hosts.Append(Neighbour))
            await RunAsync("", "ip", "netns", "delete", HostOf(host));
        _folder?.Delete(recursive: true);
    }

    private static string? FindWhatIsMissing(IEnumerable<string> programs)
    {
        if (!OperatingSystem.IsLinux() || !Environment.IsPrivilegedProcess)
            return "only root can create network namespaces.";
        string? missing = programs.FirstOrDefault(
            static program => !Folders.Any(folder => File.Exists(Path.Combine(folder, program))));
        return missing is null ? null : $"{missing} is missing (apt-get install keepalived iproute2 tshark gcc).";
    }

    private static async Task<(int ExitCode, string Output, string Errors)> RunAsync(
        string input, string program, params string[] arguments) =>
        await OtherProgram.RunAsync(program, arguments, input) ?? (-1, "", $"there is no {program}");

    private static async Task<string> RequireAsync(string input, string program, params string[] arguments)
    {
        (int exitCode, string output, string errors) = await RunAsync(input, program, arguments);
        Assert.True(exitCode == 0, $"{program} {string.Join(' ', arguments)} {input}: {errors}");
        return output;
    }

    private async Task SetUpAsync()
    {
        foreach (int host in Hosts)
        {
            await RequireAsync("", "ip", "netns", "add", HostOf(host));
            // By this number host 3 knows of which host the kernel tells it something.
            await ConfigureAsync(Neighbour, $"netns set {HostOf(host)} {host}");
            await ConfigureAsync(host, "link set dev lo up");
        }

        await ConfigureAsync(Neighbour, "link set dev lo up");
        await Link.SetUpAsync();
    }
}
