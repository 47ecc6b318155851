using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Coordination.Tests.Transports.Tcp.Tls;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Peers;

/// <summary>Replicas that prove themselves by certificates: whoever has none of the right ones is told why.</summary>
public sealed class PeerSecurityTests : IDisposable
{
    private readonly TestAuthority _authority = new();
    private readonly TestAuthority _stranger = new();

    public void Dispose()
    {
        _authority.Dispose();
        _stranger.Dispose();
    }

    [Fact]
    public async Task Members_find_each_other_and_what_they_say_is_encrypted()
    {
        (string dialler, string listener) = await ShakeAsync(Certified(_authority), Certified(_authority));

        Assert.Equal(("SslStream", "SslStream of 1"), (dialler, listener));
    }

    [Fact]
    public async Task A_certificate_of_another_authority_is_refused_and_both_are_told()
    {
        PeerTlsOptions forged = Certified(_stranger, trusted: _authority);

        (string dialler, string listener) = await ShakeAsync(forged, Certified(_authority));
        Assert.Contains("certificate", dialler, StringComparison.Ordinal);
        Assert.Contains("certificate", listener, StringComparison.Ordinal);

        (dialler, listener) = await ShakeAsync(Certified(_authority), forged);
        Assert.Contains("certificate", dialler, StringComparison.Ordinal);
        Assert.Contains("certificate", listener, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_member_at_another_address_than_its_certificate_names_is_refused()
    {
        (string dialler, _) = await ShakeAsync(Certified(_authority), Certified(_authority, address: "10.0.0.1"));

        Assert.Contains("NameMismatch", dialler, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task One_without_TLS_among_others_with_it_is_told(bool dials)
    {
        (string dialler, string listener) =
            await ShakeAsync(dials ? null : Certified(_authority), dials ? Certified(_authority) : null);

        Assert.Contains("TLS", dialler, StringComparison.Ordinal);
        Assert.Contains("TLS", listener, StringComparison.Ordinal);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Members_connect_if_their_rounds_of_a_rollout_are_at_most_one_apart(bool isOfTls)
    {
        PeerTlsOptions tls = Certified(_authority);
        RaftReplicaOptions[] rounds =
            [.. Enumerable.Range(0, 4).Select(round => isOfTls ? InRoundOfTls(round, tls) : InRoundOfSecret(round))];

        for (int one = 0; one < rounds.Length; one++)
        {
            for (int other = one; other < rounds.Length; other++)
            {
                bool connects = await ConnectAsync(rounds[one], rounds[other]);
                Assert.True(connects == (other - one <= 1), $"Rounds {one} and {other} connect: {connects}.");
            }
        }
    }

    [Theory, InlineData(1, "NetworkStream of 1"), InlineData(2, "SslStream of 1")]
    public async Task A_member_encrypts_from_the_second_round_of_TLS(int round, string expected)
    {
        PeerTlsOptions tls = Certified(_authority);

        Assert.Equal(expected, (await ShakeAsync(InRoundOfTls(round, tls), InRoundOfTls(1, tls))).Listener);
    }

    [Theory, InlineData(1), InlineData(2)]
    public async Task A_rollout_of_TLS_requires_the_secret_and_refuses_a_wrong_certificate(int round)
    {
        RaftReplicaOptions member = InRoundOfTls(round, Certified(_authority));
        RaftReplicaOptions forged = InRoundOfTls(2, Certified(_stranger, trusted: _authority));

        Assert.Contains("secret", (await ShakeAsync(InRoundOfSecret(0), member)).Listener, StringComparison.Ordinal);
        Assert.Contains("certificate", (await ShakeAsync(forged, member)).Listener, StringComparison.Ordinal);
    }

    [Theory, InlineData(1), InlineData(2)]
    public async Task A_rollout_of_the_secret_requires_TLS_and_refuses_a_wrong_secret(int round)
    {
        RaftReplicaOptions member = InRoundOfSecret(round);

        (_, string wrong) = await ShakeAsync(InRoundOfSecret(2, "wrong"), member);
        member.PeerTls = Certified(_authority);
        (_, string plain) = await ShakeAsync(InRoundOfSecret(round), member);

        Assert.Equal("it does not know the secret of this cluster", wrong);
        Assert.StartsWith("TLS failed", plain, StringComparison.Ordinal);
    }

    private static PeerTlsOptions Certified(
        TestAuthority issuer, TestAuthority? trusted = null, string address = "127.0.0.1")
    {
        X509Certificate2 own = issuer.Issue("CN=Member", IPAddress.Parse(address));
        return new PeerTlsOptions { Certificate = () => own, Authorities = () => (trusted ?? issuer).Authorities };
    }

    /// <summary>Round 0 has no secret yet, and round 3 requires it.</summary>
    private static RaftReplicaOptions InRoundOfSecret(int round, string secret = "secret") => new()
    {
        PeerSecret = round == 0 ? null : secret,
        PeerRollout = round switch { 1 => PeerRollout.AcceptSecret, 2 => PeerRollout.UseSecret, _ => PeerRollout.None },
    };

    /// <summary>Round 0 has no TLS yet, and round 3 requires it.</summary>
    private static RaftReplicaOptions InRoundOfTls(int round, PeerTlsOptions tls) => new()
    {
        PeerSecret = "secret",
        PeerTls = round == 0 ? null : tls,
        PeerRollout = round switch { 1 => PeerRollout.AcceptTls, 2 => PeerRollout.UseTls, _ => PeerRollout.None },
    };

    /// <summary>Whether each of two replicas can dial the other.</summary>
    private static async Task<bool> ConnectAsync(RaftReplicaOptions one, RaftReplicaOptions other) =>
        (await ShakeAsync(one, other)).Listener.EndsWith("Stream of 1", StringComparison.Ordinal)
        && (await ShakeAsync(other, one)).Listener.EndsWith("Stream of 1", StringComparison.Ordinal);

    private static Task<(string Dialler, string Listener)> ShakeAsync(
        PeerTlsOptions? dialling, PeerTlsOptions? listening) =>
        ShakeAsync(new RaftReplicaOptions { PeerTls = dialling }, new RaftReplicaOptions { PeerTls = listening });

    /// <summary>Replica 1 dials replica 2; returns what each side comes to, or complains of.</summary>
    private static async Task<(string Dialler, string Listener)> ShakeAsync(
        RaftReplicaOptions dialling, RaftReplicaOptions listening)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var dialler = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await dialler.ConnectAsync(listener.LocalEndpoint);
        using Socket accepted = await listener.AcceptSocketAsync();
        string address = $"{listener.LocalEndpoint}";
        Task<string> dials = OutcomeAsync(
            dialler, socket => new PeerSecurity(dialling).Dial(socket, HelloOf(1), 2, address).GetType().Name);
        Task<string> accepts = OutcomeAsync(accepted, socket =>
            $"{new PeerSecurity(listening).Accept(socket, HelloOf(2), out PeerHello from).GetType().Name} of "
            + from.Replica.ReplicaId);
        return (await dials, await accepts);
    }

    private static PeerHello HelloOf(byte id) =>
        new(new ReplicaIdentity(id, new Guid(id, 0, 0, new byte[8]), default), Port: 1);

    private static Task<string> OutcomeAsync(Socket socket, Func<Socket, string> shake) => Task.Factory.StartNew(() =>
    {
        try
        {
            return shake(socket);
        }
        catch (Exception refused) when (refused is IOException or SocketException)
        {
            socket.Dispose();
            return refused.Message;
        }
    }, TaskCreationOptions.LongRunning);
}
