using System.Security.Cryptography.X509Certificates;
using Coordination.Ensemble;
using Coordination.Samples.Server;
using Coordination.Tests.Ensemble;
using Coordination.Tests.Transports.Tcp.Tls;
using Coordination.Transports.InMemory;
using Coordination.Transports.Raft;
using Coordination.Transports.Tcp.Tls;
using Microsoft.Extensions.Logging;

namespace Coordination.Tests.Samples;

/// <summary>The command line of <c>samples/Server</c>, flag by flag.</summary>
public sealed class ServerFlagsTests
{
    [Fact]
    public void Without_flags_the_defaults_hold()
    {
        ServerFlags flags = Parse();

        Assert.Equal("127.0.0.1:2181", flags.Server.EndPoint.ToString());
        Assert.Equal(TimeSpan.FromSeconds(1), flags.Ensemble.MinSessionTimeout);
        Assert.Equal(TimeSpan.FromSeconds(40), flags.Ensemble.MaxSessionTimeout);
        Assert.Equal(["srvr", "ruok", "mntr"], flags.Server.FourLetterWords);
        Assert.Equal(TimeSpan.FromSeconds(60), flags.Ensemble.ReapInterval);
        Assert.Equal((10_000, 60), (flags.Ensemble.Limits.Connections, flags.Ensemble.Limits.ConnectionsPerAddress));
        Assert.Equal(1_048_575, flags.Server.MaxFrameBytes);
        Assert.Empty(flags.Server.SaslUsers);
        Assert.Empty(flags.Ensemble.RequiredAuthSchemes);
        Assert.False(Assert.IsType<InMemoryEnsembleOptions>(flags.Ensemble).EnforceQuota);
        Assert.Null(flags.Ensemble.SuperDigest);
        Assert.Null(flags.TlsServer);
        Assert.Null(flags.MetricsPort);
    }

    [Fact]
    public void Address_and_port_are_where_it_listens() =>
        Assert.Equal("[::1]:0", Parse("--address", "::1", "--client-port", "0").Server.EndPoint.ToString());

    // ZooKeeper's bounds are 2 and 20 ticks; ours are at least as wide as 1 s and 40 s.
    [Theory]
    [InlineData("--tick-ms 10", 50, 40_000)]
    [InlineData("--tick-ms 100", 200, 40_000)]
    [InlineData("--tick-ms 3000", 1_000, 60_000)]
    [InlineData("--tick-ms 100 --min-session-ms 500 --max-session-ms 900", 500, 900)]
    public void Time_outs_are_bounded_by_ticks_or_as_said(string arguments, int minMs, int maxMs)
    {
        ServerFlags flags = Parse(arguments.Split(' '));

        Assert.Equal(minMs, flags.Ensemble.MinSessionTimeout.TotalMilliseconds);
        Assert.Equal(maxMs, flags.Ensemble.MaxSessionTimeout.TotalMilliseconds);
    }

    [Fact]
    public void Members_are_changed_by_clients_only_if_that_is_said()
    {
        Assert.False(Assert.IsType<RaftReplicaOptions>(Parse("--data", "d").Ensemble).AllowReconfiguration);
        Assert.True(
            Assert.IsType<RaftReplicaOptions>(Parse("--data", "d", "--reconfig").Ensemble).AllowReconfiguration);
    }

    [Theory]
    [InlineData("--data d", null, 0)]
    [InlineData("--data d --id 1 --peers 1=127.0.0.1:7101", "secret", 0)]
    [InlineData("--data d --id 1 --peers 1=127.0.0.1:7101", null, 1)]
    public void Peers_without_authentication_give_a_warning(string arguments, string? secret, int warningCount)
    {
        var log = new RecordingLogger();
        ServerFlags flags = Parse(arguments.Split(' '));
        Assert.IsType<RaftReplicaOptions>(flags.Ensemble).PeerSecret = secret;

        flags.WarnOfUnauthenticatedPeers(log);

        Assert.Equal(warningCount, log.Lines.Count(static line => line.Level == LogLevel.Warning));
    }

    [Fact]
    public void Peers_are_binding_unless_members_may_be_changed()
    {
        string[] replica = ["--data", "d", "--id", "1", "--peers", "1=127.0.0.1:7101"];

        Assert.True(Assert.IsType<RaftReplicaOptions>(Parse(replica).Ensemble).FixedPeers);
        Assert.False(Assert.IsType<RaftReplicaOptions>(Parse([.. replica, "--reconfig"]).Ensemble).FixedPeers);
        Assert.True(Parse([.. replica, "--auto-join"]).Ensemble
            is RaftReplicaOptions { AutoJoin: true, FixedPeers: false });
    }

    [Fact]
    public void A_directory_is_filled_from_one_source_only()
    {
        ServerFlags.Parse(["--data", "d", "--import", ".", "--salvage", "."], out string? fault);

        Assert.Equal("--restore, --import and --salvage exclude each other.", fault);
    }

    [Fact]
    public void The_logs_of_ZooKeeper_alone_are_no_source()
    {
        ServerFlags.Parse(["--data", "d", "--import-log", "."], out string? fault);

        Assert.Equal("--import-log is of no use without --import.", fault);
    }

    [Fact]
    public void Authorities_of_peers_without_a_certificate_are_a_wrong_flag()
    {
        DirectoryInfo folder = WriteCertificate(out _, out string key);

        ServerFlags.Parse(["--data", "d", "--peer-tls-ca", key], out string? fault);

        folder.Delete(recursive: true);
        Assert.StartsWith($"--peer-tls-ca is '{key}'", fault, StringComparison.Ordinal);
    }

    [Theory, InlineData("none"), InlineData("need")]
    public void Authorities_of_clients_may_be_written_after_the_start(string demand)
    {
        using var log = new RecordingLogger();
        DirectoryInfo folder = WriteCertificate(out string certificate, out string key);
        string late = Path.Combine(folder.FullName, "late");
        File.WriteAllText(late, "");

        ServerFlags flags = Parse(
            "--tls-port", "0", "--tls-cert", certificate, "--tls-key", key, "--tls-ca", late,
            "--tls-client-auth", demand);
        flags.WarnOfUnusedTls(log);
        int? before = flags.TlsServer?.Tls?.ClientAuthorities?.Invoke().Count;
        File.Copy(certificate, late, overwrite: true);
        int? after = flags.TlsServer?.Tls?.ClientAuthorities?.Invoke().Count;

        folder.Delete(recursive: true);
        Assert.Equal((0, 1), (before, after));
        Assert.StartsWith("--tls-ca has no valid", Assert.Single(log.Lines).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_damaged_snapshot_ends_the_start() =>
        Assert.True(Assert.IsType<RaftReplicaOptions>(Parse("--data", "d").Ensemble).RefuseDamagedSnapshot);

    [Theory]
    [InlineData("--peer-secret-file")]
    [InlineData("--restore")]
    [InlineData("--peer-tls-cert")]
    [InlineData("--peer-tls-key")]
    [InlineData("--peer-tls-ca")]
    [InlineData("--tls-cert")]
    [InlineData("--tls-key")]
    [InlineData("--tls-ca")]
    public void A_file_that_cannot_be_read_is_a_wrong_flag(string flag)
    {
        DirectoryInfo folder = WriteCertificate(out string certificate, out string key);
        string locked = Path.Combine(folder.FullName, "locked");
        string[] others =
        [
            "--data", "d", "--id", "1", "--peers", "1=127.0.0.1:7101", "--peer-tls-cert", certificate,
            "--peer-tls-key", key, "--peer-tls-ca", certificate, "--tls-port", "0", "--tls-cert", certificate,
            "--tls-key", key,
        ];

        // Permissions would not keep root from reading a file, but a lock does.
        File.Copy(certificate, locked);
        using (File.Open(locked, FileMode.Open, FileAccess.Write, FileShare.None))
        {
            foreach (string path in (string[])[locked, folder.FullName, ""])
            {
                ServerFlags.Parse([.. others, flag, path], out string? fault);
                Assert.Contains(flag, fault, StringComparison.Ordinal);
            }
        }

        folder.Delete(recursive: true);
    }

    [Fact]
    public void Words_are_a_list_or_all()
    {
        Assert.Equal(["wchs", "dump"], Parse("--four-letter-words", "wchs,dump").Server.FourLetterWords);
        Assert.Equal(["*"], Parse("--four-letter-words", "*").Server.FourLetterWords);
    }

    [Fact]
    public void Who_is_who_may_be_said_several_times()
    {
        ServerFlags flags = Parse(
            "--super-digest", "super:hash=", "--sasl-user", "a=p=q", "--sasl-user", "b=r", "--sasl-super", "a",
            "--sasl-super", "c", "--require-auth");

        Assert.Equal("super:hash=", flags.Ensemble.SuperDigest);
        Assert.Equal("p=q", flags.Server.SaslUsers["a"]);
        Assert.Equal("r", flags.Server.SaslUsers["b"]);
        Assert.Equal(["a", "c"], flags.Ensemble.SuperSaslUsers);
        Assert.Equal(["digest", "x509", "sasl"], flags.Ensemble.RequiredAuthSchemes);
    }

    [Fact]
    public void Limits_are_as_said()
    {
        ServerFlags flags = Parse(
            "--max-connections", "0", "--max-connections-per-address", "0", "--container-check-ms", "7",
            "--enforce-quota", "--max-frame", "4000000");

        EnsembleLimits limits = flags.Ensemble.Limits;
        Assert.Equal((int.MaxValue, 0), (limits.Connections, limits.ConnectionsPerAddress));
        Assert.Equal(int.MaxValue, flags.Server.MaxSockets);
        Assert.Equal(TimeSpan.FromMilliseconds(7), flags.Ensemble.ReapInterval);
        Assert.True(Assert.IsType<InMemoryEnsembleOptions>(flags.Ensemble).EnforceQuota);
        Assert.Equal(4_000_000, flags.Server.MaxFrameBytes);
        Assert.Equal((4_000_000, 4_000_000), (limits.DataBytes, limits.FrameBytes));
    }

    [Fact]
    public void With_a_directory_it_is_durable_whatever_stands_before_it()
    {
        ServerFlags flags = Parse(
            "--enforce-quota", "--read-only", "--max-session-ms", "50000", "--data", "somewhere");

        RaftReplicaOptions durable = Assert.IsType<RaftReplicaOptions>(flags.Ensemble);
        Assert.Equal(
            ("somewhere", true, true), (durable.Directory, durable.EnforceQuota, durable.ReadOnlyWithoutQuorum));
        Assert.Equal(TimeSpan.FromSeconds(50), durable.MaxSessionTimeout);
    }

    [Fact]
    public void Metrics_have_a_port_of_their_own_and_reading_only_changes_nothing() =>
        Assert.Equal(9_141, Parse("--read-only", "--metrics-port", "9141").MetricsPort);

    [Fact]
    public void Snapshots_are_sent_only_if_that_is_said()
    {
        Assert.False(Parse().Server.AllowSnapshotCommand);
        Assert.True(Parse("--allow-snapshot").Server.AllowSnapshotCommand);
    }

    [Fact]
    public void The_port_with_tls_has_what_the_other_has()
    {
        DirectoryInfo folder = WriteCertificate(out string certificate, out string key);
        ServerFlags flags = Parse(
            "--tls-port", "0", "--tls-cert", certificate, "--tls-key", key, "--tls-ca", certificate,
            "--tls-client-auth", "need", "--sasl-user", "a=p", "--four-letter-words", "dump", "--max-frame", "5000",
            "--max-answer", "6000");
        folder.Delete(recursive: true);

        Assert.Equal(ClientCertificateMode.Need, flags.TlsServer?.Tls?.ClientCertificates);
        Assert.Equal("CN=server", flags.TlsServer?.Tls?.Certificate().Subject);
        Assert.Equal("p", flags.TlsServer?.SaslUsers["a"]);
        Assert.Equal(["dump"], flags.TlsServer?.FourLetterWords);
        Assert.Equal((5_000, 6_000), (flags.TlsServer?.MaxFrameBytes, flags.TlsServer?.MaxAnswerBytes));
    }

    [Fact]
    public void Replicas_prove_themselves_by_certificates_if_all_files_are_named()
    {
        DirectoryInfo folder = WriteCertificate(out string certificate, out string key);
        string[] replica = ["--data", "somewhere", "--id", "1", "--peers", "1=127.0.0.1:7101,2=127.0.0.1:7102"];

        ServerFlags flags = Parse(
            [.. replica, "--peer-tls-cert", certificate, "--peer-tls-key", key, "--peer-tls-ca", certificate]);
        ServerFlags.Parse([.. replica, "--peer-tls-cert", certificate, "--peer-tls-key", key], out string? fault);
        PeerTlsOptions? tls = Assert.IsType<RaftReplicaOptions>(flags.Ensemble).PeerTls;
        string? authority = tls?.Authorities()[0].Subject;
        folder.Delete(recursive: true);

        Assert.Equal(("CN=server", "CN=server"), (tls?.Certificate().Subject, authority));
        Assert.Contains("--peer-tls-ca", fault, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("accept-secret"), InlineData("use-secret"), InlineData("accept-tls"), InlineData("use-tls")]
    public void A_rollout_is_allowed_on_a_network_while_the_other_protection_is_on(string round)
    {
        DirectoryInfo folder = WriteCertificate(out string certificate, out string key);
        string secret = Path.Combine(folder.FullName, "secret");
        File.WriteAllText(secret, "secret");
        string[] tls = ["--peer-tls-cert", certificate, "--peer-tls-key", key, "--peer-tls-ca", certificate];

        ServerFlags.Parse(
            ["--data", "d", "--peers", "1=0.0.0.0:1", "--peer-secret-file", secret, "--peer-rollout", round, .. tls],
            out string? fault);
        folder.Delete(recursive: true);

        Assert.Null(fault);
    }

    [Theory]
    [InlineData("--data", "")]
    [InlineData("--data", " ")]
    [InlineData("--id", "1")]
    [InlineData("--peers", "1=127.0.0.1:1")]
    [InlineData("--peer-secret-file", "x")]
    [InlineData("--peer-rollout", "use-tls")]
    [InlineData("--backup", "x")]
    [InlineData("--restore", "x")]
    [InlineData("--import", "x")]
    [InlineData("--import-log", "x")]
    [InlineData("--salvage", "x")]
    [InlineData("--peer-tls-cert", "x")]
    [InlineData("--peer-tls-key", "x")]
    [InlineData("--peer-tls-ca", "x")]
    [InlineData("--nope", "x")]
    [InlineData("--address", "nowhere")]
    [InlineData("--client-port", "-1")]
    [InlineData("--client-port", "65536")]
    [InlineData("--metrics-port", "65536")]
    [InlineData("--tick-ms", "0")]
    [InlineData("--min-session-ms", "49")]
    [InlineData("--max-session-ms", "x")]
    [InlineData("--container-check-ms", "0")]
    [InlineData("--max-connections", "-1")]
    [InlineData("--max-frame", "1023")]
    [InlineData("--max-answer", "1023")]
    [InlineData("--four-letter-words", "nope")]
    [InlineData("--super-digest", "nobody")]
    [InlineData("--sasl-user", "nobody")]
    [InlineData("--sasl-user", "=x")]
    [InlineData("--sasl-user", "x=")]
    [InlineData("--tls-client-auth", "maybe")]
    [InlineData("--tls-port", "1")]
    [InlineData("--tls-cert", "x")]
    public void A_wrong_flag_is_named_in_one_line(string flag, string value)
    {
        ServerFlags.Parse([flag, value], out string? fault);

        Assert.Contains(flag, fault, StringComparison.Ordinal);
        Assert.Single(fault!.Split('\n')); // Not null: it names the flag.
    }

    [Theory]
    [InlineData("--client-port", "65536", "--client-port is '65536'; it must be a port from 0 to 65535.")]
    [InlineData("--tls-client-auth", "maybe", "--tls-client-auth is 'maybe'; it must be none, want or need.")]
    [InlineData("--nope", "x", "--nope is unknown; --help lists all flags.")]
    public void The_fault_says_what_the_value_is_and_must_be(string flag, string value, string expected)
    {
        ServerFlags.Parse([flag, value], out string? fault);

        Assert.Equal(expected, fault);
    }

    [Fact]
    public void Every_flag_with_a_value_says_what_that_must_be()
    {
        string[] flags = [.. Help.Text.Split([' ', ',', '\n']).Where(word => word.StartsWith("--"))
            .Select(word => word.TrimEnd('.', ';')).Distinct()];
        string[] unknown = [.. flags.Where(flag => FlagFault.NoValue(flag).Contains("unknown"))];

        // These have none.
        Assert.Equal(
            [
                "--reconfig", "--auto-join", "--accept-import-loss", "--require-auth", "--enforce-quota", "--read-only",
                "--allow-snapshot", "--help",
            ],
            unknown);
    }

    [Fact]
    public void A_flag_without_its_value_is_named()
    {
        ServerFlags.Parse(["--client-port"], out string? fault);

        Assert.Contains("--client-port", fault, StringComparison.Ordinal);
    }

    [Fact]
    public void A_password_is_not_repeated()
    {
        ServerFlags.Parse(["--sasl-user", "a=secret", "--sasl-user", "a=secret"], out string? fault);

        Assert.Contains("--sasl-user", fault, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", fault, StringComparison.Ordinal);
    }

    private static DirectoryInfo WriteCertificate(out string certificate, out string key)
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("coordination-flags-");
        certificate = Path.Combine(folder.FullName, "cert");
        key = Path.Combine(folder.FullName, "key");
        using var authority = new TestAuthority();
        using X509Certificate2 issued = authority.Issue("CN=server");
        File.WriteAllText(certificate, issued.ExportCertificatePem());
        File.WriteAllText(key, issued.GetECDsaPrivateKey()!.ExportPkcs8PrivateKeyPem()); // Not null: issued so.
        return folder;
    }

    private static ServerFlags Parse(params string[] arguments)
    {
        ServerFlags flags = ServerFlags.Parse(arguments, out string? fault);
        Assert.Null(fault);
        return flags;
    }
}
