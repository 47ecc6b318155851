using System.Text;
using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Running;
using Coordination.Recipes.Containers.Running.Deciding;
using Coordination.Recipes.Containers.Running.Documents;
using Coordination.Recipes.Containers.Running.Keeping;
using Coordination.Requests;

namespace Coordination.Tests.Recipes.Containers.Running;

public sealed class RunCodecTests
{
    private static readonly ContainerRequest Full = new()
    {
        Name = "web-1",
        Spec = new ContainerSpec
        {
            Image = "web:1",
            Command = ["serve"],
            EntryPoint = ["/bin/web"],
            Environment = new Dictionary<string, string> { ["B"] = "2", ["A"] = "1" },
            Labels = new Dictionary<string, string> { ["coord.service"] = "web" },
            Limits = new ContainerLimits
            {
                CpuMillis = 500,
                MemoryBytes = 1 << 26,
                MaxProcesses = 50,
                BlockWeight = 100,
                BlockDevice = "/dev/sda",
                ReadBytesPerSecond = 1000,
                WriteBytesPerSecond = 2000,
            },
            Ports = [new ContainerPort { Port = 53, Protocol = "udp", HostIp = "10.0.0.1", HostPort = 5353 }],
            Mounts = [new ContainerMount { Source = "data", Target = "/data", IsReadOnly = true }],
            Network = "backend",
            User = "web",
            WorkingDirectory = "/data",
            HealthCheck = new ContainerHealthCheck { Command = ["check"], Interval = TimeSpan.FromSeconds(5) },
            StopSignal = "SIGQUIT",
            StopTimeout = TimeSpan.FromSeconds(3),
        },
        Claim = new ContainerClaim { Id = "slice-1", FencingToken = 7, Znode = "/pool/slices/1" },
        Restart = ContainerRestart.OnFailure,
        PullsAlways = true,
        Group = "shop",
        Order = 2,
    };

    // A Thai culture takes DB_HOST and DB__HOST for one key. The suites run without cultures, so this looks at types.
    [Fact]
    public void No_document_is_read_into_a_dictionary_that_compares_by_the_culture() => Assert.DoesNotContain(
        typeof(SpecDocument).Assembly.GetTypes().SelectMany(type => type.GetProperties()),
        property => property.CanWrite && property.PropertyType == typeof(SortedDictionary<string, string>));

    [Fact]
    public void A_request_holds_all_that_is_asked()
    {
        RunWish read = RunCodec.ReadRequest(Znode(RunCodec.Write(Full)));

        Assert.Equal(("web-1", ""), (read.Name, read.Fault));
        Assert.NotNull(read.Request);
        Assert.Equal(Full.Claim, read.Request.Claim);
        Assert.Equal(Full.Spec.Limits, read.Request.Spec.Limits);
        Assert.Equal(RunCodec.Write(Full), RunCodec.Write(read.Request));
    }

    [Fact]
    public void A_request_can_give_a_container_any_time_to_stop()
    {
        ContainerRequest patient = Full with { Spec = Full.Spec with { StopTimeout = Timeout.InfiniteTimeSpan } };

        RunWish read = RunCodec.ReadRequest(Znode(RunCodec.Write(patient)));

        Assert.Equal(Timeout.InfiniteTimeSpan, read.Request?.Spec.StopTimeout);
    }

    [Fact]
    public void The_times_of_a_health_check_can_be_infinite()
    {
        TimeSpan never = Timeout.InfiniteTimeSpan;
        ContainerHealthCheck check =
            new() { Command = ["a"], Interval = never, Timeout = never, StartPeriod = never };
        byte[] written = RunCodec.Write(Full with { Spec = Full.Spec with { HealthCheck = check } });

        ContainerHealthCheck? read = RunCodec.ReadRequest(Znode(written)).Request?.Spec.HealthCheck;

        Assert.Equal((never, never, never), (read?.Interval, read?.Timeout, read?.StartPeriod));
    }

    [Fact]
    public void A_small_request_is_a_short_text()
    {
        ContainerRequest request = new() { Name = "web-1", Spec = new ContainerSpec { Image = "web:1" } };

        Assert.Equal(
            """{"v":1,"spec":{"image":"web:1"},"restart":"always"}""",
            Encoding.UTF8.GetString(RunCodec.Write(request)));
    }

    /// <summary>
    /// A later version of the library finds the containers of an earlier one by these texts. With others, it would
    /// replace them all.
    /// </summary>
    [Fact]
    public void A_fingerprint_never_changes()
    {
        ContainerRequest request = new() { Name = "web-1", Spec = new ContainerSpec { Image = "web:1" } };
        ContainerRequest claimed = request with { Claim = new ContainerClaim { Id = "slice-1", FencingToken = 7 } };
        ContainerRequest resized = request with
        {
            Spec = request.Spec with { Limits = new ContainerLimits { CpuMillis = 1 } },
            Restart = ContainerRestart.Never,
            Group = "shop",
        };

        Assert.Equal("00ec458011d2178e", RunCodec.FingerprintOf(request));
        Assert.Equal("00ec458011d2178e", RunCodec.FingerprintOf(resized));
        Assert.Equal("fdf437f3435db020", RunCodec.FingerprintOf(claimed));
    }

    /// <summary>These texts are in znodes. A later version that cannot match them would repeat finished jobs.</summary>
    [Theory]
    [InlineData("never", "4294967301-00ec458011d2178e-Never")]
    [InlineData("onFailure", "4294967301-00ec458011d2178e-OnFailure")]
    public void A_stored_end_counts_for_the_same_work_of_a_changed_request(string restart, string work)
    {
        ContainerReport told = RunCodec.ReadReport(Znode(Encoding.UTF8.GetBytes(
            $$"""{"v":1,"state":"succeeded","revision":4294967301,"endedWork":"{{work}}"}""")));
        RunWish changed = RunCodec.ReadRequest(Znode(
            Encoding.UTF8.GetBytes($$"""{"v":1,"spec":{"image":"web:1"},"restart":"{{restart}}","group":"shop"}"""),
            new Stat { Czxid = new Zxid(4294967301), Mzxid = new Zxid(4294967309) }));
        var run = new HostedRun("web-1", told);

        run.Ask(changed).Dispose();

        Assert.Equal((work, ContainerRunState.Succeeded), (changed.Work, run.Past.End));
    }

    [Fact]
    public void Other_rates_of_a_device_replace_the_container()
    {
        ContainerLimits faster = Full.Spec.Limits with { WriteBytesPerSecond = 4000 };

        Assert.NotEqual(
            RunCodec.FingerprintOf(Full),
            RunCodec.FingerprintOf(Full with { Spec = Full.Spec with { Limits = faster } }));
    }

    [Theory]
    [InlineData("")]
    [InlineData("null")]
    [InlineData("[]")]
    [InlineData("{}")]
    [InlineData("""{"spec":{}}""")]
    [InlineData("""{"v":2,"spec":{"image":"web:1"}}""")]
    [InlineData("""{"spec":{"image":"web:1"},"restart":"perhaps"}""")]
    [InlineData("""{"spec":{"image":"web:1"},"claim":{"id":"1","znode":"no path"}}""")]
    [InlineData("""{"spec":{"image":"web:1","mounts":[{}]}}""")]
    public void What_nobody_can_follow_has_a_reason(string text)
    {
        RunWish read = RunCodec.ReadRequest(Znode(Encoding.UTF8.GetBytes(text)));

        Assert.Null(read.Request);
        Assert.NotEqual("", read.Fault);
    }

    [Fact]
    public void What_a_person_has_left_empty_has_its_default()
    {
        RunWish read = RunCodec.ReadRequest(Znode(
            """{"spec":{"image":"web:1","ports":[null,{"port":80}],"environment":{"A":null}}}"""u8.ToArray()));

        Assert.Equal(new ContainerPort { Port = 80 }, Assert.Single(read.Request?.Spec.Ports ?? []));
        Assert.Equal("", read.Request?.Spec.Environment["A"]);
    }

    [Fact]
    public void A_report_holds_all_that_is_told()
    {
        var report = new ContainerReport
        {
            State = ContainerRunState.BackingOff,
            Revision = new Zxid(9),
            ContainerId = "0123",
            StartedAt = "2030-01-01T00:00:00Z",
            ExitCode = 3,
            Health = ContainerHealth.Unhealthy,
            FailureCount = 4,
            Problem = "It failed.",
            LogTail = ["a", "b"],
            PulledBytes = 1,
            ImageBytes = 2,
        };

        ContainerReport read = RunCodec.ReadReport(Znode(RunCodec.Write(report)));

        Assert.Equal(report.LogTail, read.LogTail);
        Assert.Equal(report with { LogTail = [] }, read with { LogTail = [] });
        Assert.Equal(new ContainerReport(), RunCodec.ReadReport(Znode("""{"v":2}"""u8.ToArray())));
    }

    private static ZNode Znode(byte[] data, Stat stat = default) =>
        new("/containers/h1/requests/web-1", new GetDataResponse(data, stat));
}
