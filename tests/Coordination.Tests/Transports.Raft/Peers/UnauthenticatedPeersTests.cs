using System.Net;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Coordination.Tests.Transports.Raft.Peers;

/// <summary>
/// A replica without a secret and without TLS. It is the only member, so it dials nothing. 0.0.0.0 is an address that
/// every machine has, and that is not a loopback address.
/// </summary>
public sealed class UnauthenticatedPeersTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-peers-").FullName;
    private readonly RecordingLogger _log = new();

    private IEnumerable<LogLevel> Levels =>
        _log.Lines.Where(static line => line.Id == EventIds.PeersUnauthenticated).Select(static line => line.Level);

    public void Dispose()
    {
        _log.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    [Fact]
    public async Task It_is_refused_beyond_loopback_and_starts_with_a_secret()
    {
        RaftReplicaOptions options = At(IPAddress.Any);

        var refused = Assert.Throws<OptionsValidationException>(() => RaftReplica.Start(options));

        Assert.Contains(options.Peers[0].Address, refused.Message, StringComparison.Ordinal);
        Assert.Contains("neither PeerSecret nor PeerTls", refused.Message, StringComparison.Ordinal);
        options.PeerSecret = "secret";
        await RaftReplica.Start(options).DisposeAsync();
        Assert.Empty(Levels);
    }

    [Fact]
    public async Task It_starts_with_a_warning_if_that_is_allowed()
    {
        RaftReplicaOptions options = At(IPAddress.Any);
        options.AllowUnauthenticatedPeers = true;

        await RaftReplica.Start(options).DisposeAsync();

        Assert.Equal([LogLevel.Warning], Levels);
    }

    [Fact]
    public async Task It_starts_on_loopback_and_informs_of_it()
    {
        await RaftReplica.Start(At(IPAddress.Loopback)).DisposeAsync();

        Assert.Equal([LogLevel.Information], Levels);
    }

    [Theory, InlineData(PeerRollout.AcceptSecret), InlineData(PeerRollout.UseSecret)]
    public async Task A_secret_does_not_count_during_its_rollout(PeerRollout round)
    {
        RaftReplicaOptions options = At(IPAddress.Any);
        (options.PeerSecret, options.PeerRollout) = ("secret", round);

        var refused = Assert.Throws<OptionsValidationException>(() => RaftReplica.Start(options));
        options.AllowUnauthenticatedPeers = true;
        await RaftReplica.Start(options).DisposeAsync();

        Assert.Contains("PeerRollout lets members in", refused.Message, StringComparison.Ordinal);
        Assert.EndsWith("or set AllowUnauthenticatedPeers.", refused.Message, StringComparison.Ordinal);
        Assert.Equal([LogLevel.Warning], Levels);
        Assert.Single(_log.Lines, static line => line.Id == EventIds.PeerRolloutUnfinished);
    }

    [Theory]
    [InlineData(PeerRollout.AcceptTls, "secret", false), InlineData(PeerRollout.UseTls, "secret", false)]
    [InlineData(PeerRollout.AcceptTls, null, true), InlineData(PeerRollout.UseTls, null, true)]
    [InlineData(PeerRollout.AcceptSecret, "secret", false), InlineData(PeerRollout.UseSecret, "secret", false)]
    public void With_TLS_only_its_own_rollout_without_a_secret_is_open(PeerRollout round, string? secret, bool isOpen)
    {
        var options = new RaftReplicaOptions { PeerTls = new(), PeerSecret = secret, PeerRollout = round };

        Assert.Equal(isOpen, new PeerSecurity(options).IsNone);
    }

    private RaftReplicaOptions At(IPAddress address) => new()
    {
        Directory = _directory,
        Replica = 1,
        Peers = [new RaftPeer(1, $"{address}:{FreePorts.Draw(1)[0]}")],
        LoggerFactory = _log,
    };
}
