using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Instances;
using Coordination.Recipes.Containers.Registration;
using Coordination.Recipes.Naming;
using Coordination.Recipes.Naming.Layouts;
using Coordination.Requests;

namespace Coordination.Tests.Recipes.Containers.Registration;

public sealed class InstanceMakerTests
{
    private static readonly InstanceMaker Maker = new("h1", "10.0.0.1", ContainerExposure.All, Network: null);

    [Theory]
    [InlineData("web", "web")]
    [InlineData("registry:5000/team/web:1.4", "web")]
    [InlineData("registry:5000/team/web@sha256:ab", "web")]
    [InlineData("sha256:abcdef", "the-name")]
    [InlineData("", "the-name")]
    public void A_service_has_the_name_of_its_image(string image, string service) =>
        Assert.Equal(service, Make(Details([]) with { Image = image }).Service);

    [Theory]
    [InlineData(ContainerExposure.All, null, true)]
    [InlineData(ContainerExposure.All, "false", false)]
    [InlineData(ContainerExposure.All, "perhaps", true)]
    [InlineData(ContainerExposure.Labelled, null, false)]
    [InlineData(ContainerExposure.Labelled, "True", true)]
    public void A_label_opts_in_or_out(ContainerExposure exposure, string? label, bool isRegistered)
    {
        ContainerDetails details = label is null ? Details([]) : Details([("coord.register", label)]);

        Assert.Equal(isRegistered, (Maker with { Exposure = exposure }).Make(details) is not null);
    }

    [Theory]
    [InlineData(ContainerStatus.Running, true)]
    [InlineData(ContainerStatus.Paused, true)]
    [InlineData(ContainerStatus.Restarting, false)]
    [InlineData(ContainerStatus.Exited, false)]
    public void Only_what_runs_is_registered(ContainerStatus status, bool isRegistered) =>
        Assert.Equal(isRegistered, Maker.Make(Details([]) with { Status = status }) is not null);

    [Fact]
    public void Labels_name_service_tenant_tags_and_meta()
    {
        ContainerInstance made = Make(Details(
            [
                ("coord.service", " orders "), ("coord.tenant", "acme"), ("coord.tags", "a, b,,"),
                ("coord.meta.zone", "z1"), ("coord.meta.", "x"), ("other", "y"),
            ]));

        Assert.Equal(("orders", "acme"), (made.Service, made.Tenant));
        Assert.Equal(["a", "b"], made.Tags);
        Assert.Equal(KeyValuePair.Create("zone", "z1"), Assert.Single(made.Meta));
    }

    [Fact]
    public void Settings_for_Registrator_count_if_a_label_is_missing()
    {
        ContainerDetails details = Details([("SERVICE_TAGS", "a,b")]) with
        {
            Environment = new Dictionary<string, string> { ["SERVICE_NAME"] = "orders", ["SERVICE_TAGS"] = "c" },
        };

        ContainerInstance made = Make(details);
        ContainerInstance labelled = Make(details with
        {
            Labels = new Dictionary<string, string> { ["coord.service"] = "web", ["coord.tags"] = "d" },
        });

        Assert.Equal("orders", made.Service);
        Assert.Equal(["a", "b"], made.Tags);
        Assert.Equal("web", labelled.Service);
        Assert.Equal(["d"], labelled.Tags);
    }

    [Theory]
    [InlineData("true", null, false)]
    [InlineData("1", null, false)]
    [InlineData("false", null, true)]
    [InlineData("", null, true)]
    [InlineData("true", "true", true)]
    public void A_container_that_Registrator_ignores_is_not_registered(string ignore, string? label, bool isRegistered)
    {
        ContainerDetails details = (label is null ? Details([]) : Details([("coord.register", label)])) with
        {
            Environment = new Dictionary<string, string> { ["SERVICE_IGNORE"] = ignore },
        };

        Assert.Equal(isRegistered, Maker.Make(details) is not null);
    }

    [Fact]
    public void A_port_has_a_published_and_a_private_place()
    {
        ContainerDetails details = Details([("coord.port.8080", "http")]) with
        {
            Ports =
            [
                new ContainerPort { Port = 53, Protocol = "udp" },
                new ContainerPort { Port = 8080, HostIp = "0.0.0.0", HostPort = 32768 },
                new ContainerPort { Port = 8080, HostIp = "::", HostPort = 32768 },
                new ContainerPort { Port = 8081, HostIp = "127.0.0.1", HostPort = 81 },
            ],
        };

        Assert.Equal(
            [
                "53/udp 53 :0 172.17.0.2 a", "http 8080 10.0.0.1:32768 172.17.0.2 a",
                "8081/tcp 8081 127.0.0.1:81 172.17.0.2 a",
            ],
            Make(details).Endpoints.Select(Describe));
    }

    [Fact]
    public void A_container_with_very_many_ports_fits_into_a_znode()
    {
        string[] addresses = ["0.0.0.0", "::"];
        ContainerDetails details = Details([]) with
        {
            Ports =
            [
                .. Enumerable.Range(10_000, 10_000).SelectMany(port => addresses.Select(address =>
                    new ContainerPort { Port = port, Protocol = "udp", HostIp = address, HostPort = port })),
            ],
        };

        ContainerInstance made = Make(details);

        Assert.Equal(Enumerable.Range(10_000, InstanceMaker.MostEndpoints), made.Endpoints.Select(one => one.Port));
        Assert.InRange(RecordCodec.Write(made).Length, 1, 1 << 19);
    }

    [Theory]
    [InlineData("8080", "8080/tcp 8080 10.0.0.1:80 172.17.0.2 a")]
    [InlineData("9/udp", "9/udp 9 :0 172.17.0.2 a")]
    [InlineData("8080/TCP", "8080/tcp 8080 10.0.0.1:80 172.17.0.2 a")]
    [InlineData("8080,80800", "8080/tcp 8080 10.0.0.1:80 172.17.0.2 a")]
    [InlineData("53 8080", "53/udp 53 :0 172.17.0.2 a|8080/tcp 8080 10.0.0.1:80 172.17.0.2 a")]
    public void A_label_chooses_ports(string label, string expected)
    {
        ContainerDetails details = Details([("coord.port", label)]) with
        {
            Ports =
            [
                new ContainerPort { Port = 53, Protocol = "udp" }, new ContainerPort { Port = 8080, HostPort = 80 },
            ],
        };

        Assert.Equal(expected, string.Join('|', Make(details).Endpoints.Select(Describe)));
    }

    [Theory]
    [InlineData("coord.port", "none", false)]
    [InlineData("coord.port", "8000-8001", false)]
    [InlineData("coord.port", "8080:80", false)]
    [InlineData("coord.port", "80/http", false)]
    [InlineData("coord.port", ",", false)]
    [InlineData("coord.port", "", false)]
    [InlineData("coord.register", "no", true)]
    [InlineData("coord.network", "other", true)]
    public void A_label_that_cannot_be_used_is_named(string label, string value, bool isRegistered)
    {
        ContainerDetails details = Details([(label, value)]) with { Ports = [new ContainerPort { Port = 22 }] };

        Assert.Equal(isRegistered, Maker.Make(details) is not null);
        Assert.Contains($"'{value}'", InstanceMaker.FindLabelFault(details), StringComparison.Ordinal);
    }

    [Fact]
    public void Registrator_s_false_may_have_capitals()
    {
        ContainerDetails details = Details([("SERVICE_IGNORE", "False")]);

        Assert.NotNull(Maker.Make(details));
        Assert.Null(InstanceMaker.FindLabelFault(details));
    }

    [Fact]
    public void Callers_of_the_service_get_a_port_of_TCP()
    {
        ContainerInstance made = Make(Details([]) with
        {
            Ports =
            [
                new ContainerPort { Port = 53, Protocol = "udp", HostPort = 5353 },
                new ContainerPort { Port = 8080, HostPort = 80 },
            ],
        });

        var znode = new ZNode("/services/web/a", new GetDataResponse(RecordCodec.Write(made), default));

        Assert.Equal(80, InstanceCodec.TryRead(znode, ServiceLayout.Coordination)?.Port);
    }

    [Theory]
    [InlineData(null, null, "172.17.0.2 a")]
    [InlineData("b", null, "172.18.0.2 b")]
    [InlineData("a", "b", "172.18.0.2 b")]
    [InlineData("c", null, " ")]
    [InlineData("", null, "172.17.0.2 a")]
    [InlineData(" ", null, "172.17.0.2 a")]
    public void A_network_is_chosen_and_never_guessed(string? option, string? label, string expected)
    {
        ContainerDetails details = (label is null ? Details([]) : Details([("coord.network", label)])) with
        {
            Ports = [new ContainerPort { Port = 80 }],
        };

        ContainerInstance? made = (Maker with { Network = option }).Make(details);

        ContainerEndpoint endpoint = Assert.Single(made!.Endpoints); // Not null: it runs.
        Assert.Equal(expected, $"{endpoint.Ip} {endpoint.Network}");
    }

    [Fact]
    public void In_the_network_of_the_host_a_port_is_one_of_the_host()
    {
        ContainerDetails details = Details([("coord.port", "8080")]) with
        {
            Networks = [new ContainerNetwork { Name = "host" }],
        };

        Assert.Equal(["8080/tcp 8080 10.0.0.1:8080  host"], Make(details).Endpoints.Select(Describe));
    }

    private static string Describe(ContainerEndpoint one) =>
        $"{one.Name} {one.Port} {one.HostIp}:{one.HostPort} {one.Ip} {one.Network}";

    private static ContainerInstance Make(ContainerDetails details)
    {
        ContainerInstance? made = Maker.Make(details);
        Assert.NotNull(made);
        return made;
    }

    private static ContainerDetails Details((string Key, string Value)[] labels) => new()
    {
        Id = new string('a', 64),
        Name = "the-name",
        Image = "web:1",
        Status = ContainerStatus.Running,
        Labels = labels.ToDictionary(static label => label.Key, static label => label.Value),
        Networks =
        [
            new ContainerNetwork { Name = "a", Address = "172.17.0.2" },
            new ContainerNetwork { Name = "b", Address = "172.18.0.2" },
        ],
    };
}
