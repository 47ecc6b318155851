using Coordination.Ensemble;
using Coordination.Samples.Server;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Microsoft.Extensions.Options;

namespace Coordination.Tests.Samples;

/// <summary>If the library refuses an option of <c>samples/Server</c>, the line names the flag.</summary>
public sealed class FlagFaultTests
{
    [Theory]
    [InlineData("--peers 1=nonsense", "--peers has 1=nonsense; each needs a number from 1, and host:port.")]
    [InlineData("--peers 1=two\nlines", "--peers has 1=two lines; each needs a number from 1, and host:port.")]
    [InlineData("--peers 0=a:1", "--peers has 0=a:1; each needs a number from 1, and host:port.")]
    [InlineData("--peers 1=a:1,255=b:1", "--peers may name 64 members, with numbers up to 254.")]
    [InlineData("--peers 1=a:1,1=b:1", "--peers must name this replica once, under its --id 1.")]
    [InlineData("--peers 1=a:1,2=b:1,2=c:1", "--peers names a number twice, or more than 7 members that vote.")]
    [InlineData("--peers 1=a:1 --id 4", "--peers must name this replica once, under its --id 4.")]
    [InlineData("--peers 1=a:1 --tick-ms 2", "--tick-ms is 2 ms; it must be from 5 to 10000 ms.")]
    [InlineData("--peers 1=a:1 --tick-ms 10001", "--tick-ms is 10001 ms; it must be from 5 to 10000 ms.")]
    [InlineData(
        "--peers 1=a:1 --auto-join",
        "--auto-join needs --peers that name other members too; a sole member grows with --reconfig.")]
    public void A_replica_names_the_flag(string arguments, string expected)
    {
        ServerFlags flags = ServerFlags.Parse(["--data", "d", .. arguments.Split(' ')], out string? fault);
        Assert.Null(fault);

        var refused = Assert.Throws<OptionsValidationException>(((RaftReplicaOptions)flags.Ensemble).Validate);

        Assert.Equal(expected, FlagFault.OfOptions(refused.Failures.First()));
    }

    [Theory]
    [InlineData("--tick-ms 2000000000", "--tick-ms is 2000000000, so the default of --max-session-ms is 40000000000 ")]
    [InlineData("--min-session-ms 50000", "--min-session-ms is 50000, but the default of --max-session-ms is 40000 ")]
    [InlineData("--min-session-ms 49", "--min-session-ms is 49 ms; it must be from 50 ")]
    [InlineData("--min-session-ms 86400001", "--min-session-ms is 86400001 ms; it must be from 50 ")]
    [InlineData("--max-session-ms 500", "--max-session-ms is 500 ms; it must be from 1000 ")]
    [InlineData("--container-check-ms 86400001", "--container-check-ms is 86400001 ms; it must be from 1 ")]
    [InlineData("--max-frame 1023", "--max-frame is 1023; it must be from 1024 ")]
    [InlineData("--four-letter-words ruok,nope", "--four-letter-words has 'nope', which is unknown")]
    [InlineData("--address two\nlines", "--address is 'two lines'")]
    [InlineData("--require-auth-by sasl,ip", "--require-auth-by is 'sasl,ip'")]
    [InlineData("--data --auto-join", "--data has no value")]
    [InlineData("--data d --backup --reconfig", "--backup has no value")]
    [InlineData("--data d --accept-import-loss", "--accept-import-loss is of no use without --import.")]
    public void The_ensemble_and_the_server_name_the_flag(string arguments, string expected)
    {
        ServerFlags.Parse(arguments.Split(' '), out string? fault);

        Assert.StartsWith(expected, fault, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--peers 1=a:1 --peer-secret-file EMPTY", "--peer-secret-file names an empty file.")]
    [InlineData("--peer-tls-key EMPTY", "--peer-tls-cert, --peer-tls-key and --peer-tls-ca are of no use without ")]
    public void A_protection_that_would_not_be_on_is_refused(string arguments, string expected)
    {
        string empty = Path.GetTempFileName();

        ServerFlags.Parse(
            ["--data", "d", .. arguments.Split(' ').Select(word => word == "EMPTY" ? empty : word)], out string? fault);

        File.Delete(empty);
        Assert.StartsWith(expected, fault, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("accept-secret", PeerRollout.AcceptSecret, "of the secret, which needs --peer-secret-file.")]
    [InlineData("use-secret", PeerRollout.UseSecret, "of the secret, which needs --peer-secret-file.")]
    [InlineData("accept-tls", PeerRollout.AcceptTls, "of TLS, which needs --peer-tls-cert.")]
    [InlineData("use-tls", PeerRollout.UseTls, "of TLS, which needs --peer-tls-cert.")]
    public void A_round_of_a_rollout_names_the_flag_that_it_needs(string value, PeerRollout round, string need)
    {
        ServerFlags flags =
            ServerFlags.Parse(["--data", "d", "--peers", "1=127.0.0.1:1", "--peer-rollout", value], out _);
        var options = Assert.IsType<RaftReplicaOptions>(flags.Ensemble);

        var refused = Assert.Throws<OptionsValidationException>(options.Validate);

        Assert.Equal(round, options.PeerRollout);
        Assert.Equal($"--peer-rollout names a round {need}", FlagFault.OfOptions(refused.Message));
    }

    [Fact]
    public void The_rollout_of_the_only_protection_is_refused_on_a_network()
    {
        string secret = Path.GetTempFileName();
        File.WriteAllText(secret, "secret");

        ServerFlags.Parse(
            ["--data", "d", "--peers", "1=0.0.0.0:1", "--peer-secret-file", secret, "--peer-rollout", "use-secret"],
            out string? fault);

        File.Delete(secret);
        Assert.EndsWith("The one that --peer-rollout names does not count.", fault, StringComparison.Ordinal);
    }

    [Theory, InlineData("need", 1), InlineData("none", 0)]
    public void A_demand_for_certificates_without_a_port_for_them_is_warned_of(string demand, int warnings)
    {
        using var log = new RecordingLogger();

        ServerFlags.Parse(["--tls-client-auth", demand], out string? fault).WarnOfUnusedTls(log);

        Assert.Equal((null, warnings), (fault, log.Lines.Count));
    }

    [Theory]
    [InlineData("--backup", "b", 0), InlineData("--backup", "missing/b", 1)]
    [InlineData("--super-digest", "super:lK75jTNcA+U9vtVEw5vB51mj/w4=", 0)]
    [InlineData("--super-digest", "super:secret", 1), InlineData("--super-digest", "super:password", 1)]
    public void A_value_that_would_fail_later_gets_a_warning_at_the_start(string flag, string value, int warnings)
    {
        using var log = new RecordingLogger();

        ServerFlags.Parse(["--data", "d", flag, value], out string? fault).WarnOfLateFailures(log);

        Assert.Equal((null, warnings), (fault, log.Lines.Count));
    }

    [Theory, InlineData("\n", 1), InlineData("next\n", 0)]
    public void An_empty_second_secret_gets_a_warning_at_the_start(string secret, int warnings)
    {
        using var log = new RecordingLogger();
        string file = Path.GetTempFileName();
        File.WriteAllText(file, secret);

        ServerFlags flags = ServerFlags.Parse(["--data", "d", "--accepted-peer-secret-file", file], out string? fault);
        File.Delete(file);
        flags.WarnOfLateFailures(log);

        Assert.Equal((null, warnings), (fault, log.Lines.Count));
    }

    [Theory]
    [InlineData("--require-auth", "digest x509 sasl", 1)]
    [InlineData("--require-auth-by sasl,x509 --require-auth", "sasl x509", 0)]
    [InlineData("--require-auth --require-auth-by sasl", "sasl", 0)]
    public void Named_schemes_keep_out_any_digest(string arguments, string schemes, int warnings)
    {
        using var log = new RecordingLogger();

        ServerFlags flags = ServerFlags.Parse(arguments.Split(' '), out string? fault);
        flags.WarnOfLateFailures(log);

        Assert.Equal(schemes.Split(' '), flags.Ensemble.RequiredAuthSchemes);
        Assert.Equal((null, warnings), (fault, log.Lines.Count));
    }

    [Fact]
    public void A_longer_frame_that_was_given_before_contradicts_nothing()
    {
        ServerFlags flags = ServerFlags.Parse(["--max-frame", "4000000", "--max-frame", "2000"], out string? fault);

        Assert.Null(fault);
        Assert.Equal(EnsembleLimits.DefaultBytes, flags.Ensemble.Limits.DataBytes);
    }
}
