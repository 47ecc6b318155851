using System.Buffers.Binary;
using System.Security.Cryptography;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Two replicas authenticate each other before anything else is read. The dialling replica sends its hello:
/// <c>"COORPEER" | oldest version u8 = 1 | further versions u8 = 0 | tick ms u16 | from u8 | to u8 | own port u16 |
/// incarnation 16 | cluster 16 | nonce 32</c>. The other one answers with its own hello and a proof. Then the dialling
/// replica sends its proof. A proof is the HMAC-SHA256 of the sender's hello and then the other one, under the shared
/// secret. Each hello has a new nonce, so no proof can be used again. Without a secret the key is empty. While the
/// secret is being changed or switched on, a replica also accepts proofs under a second key.
/// </summary>
/// <remarks>
/// Each side names the range of protocol versions that it speaks. What follows the proofs has the newest version that
/// both speak. Hellos and proofs are the same in all versions.
/// </remarks>
internal static class PeerHandshake
{
    /// <summary>The first byte of TLS (RFC 8446 §5.1). No hello begins with it.</summary>
    public const byte TlsHandshakeRecord = 22;

    private const ulong Magic = 0x52454550_524f4f43; // "COORPEER"
    private const byte Version = 1;
    private const int GuidBytes = 16;
    private const int OldestVersionAt = 8;
    private const int FurtherVersionsAt = 9;
    private const int TickAt = 10;
    private const int FromAt = 12;
    private const int ToAt = 13;
    private const int PortAt = 14;
    private const int IncarnationAt = 16;
    private const int ClusterAt = IncarnationAt + GuidBytes;
    private const int NonceAt = ClusterAt + GuidBytes;
    private const int HelloBytes = NonceAt + 32;
    private const int ProofBytes = HMACSHA256.HashSizeInBytes;

    /// <summary>Authenticates the dialled replica, and returns its hello.</summary>
    /// <exception cref="IOException">
    /// The other side is not the expected replica, has another tick, or does not know the secret.
    /// </exception>
    public static PeerHello Dial(
        Stream stream, PeerHello self, byte to, ReadOnlySpan<byte> secret, byte[]? accepted = null)
    {
        Span<byte> own = stackalloc byte[HelloBytes];
        Write(own, self, to);
        stream.Write(own);

        Span<byte> answer = stackalloc byte[HelloBytes + ProofBytes];
        stream.ReceiveAll(answer);
        Span<byte> other = answer[..HelloBytes];
        Check(other);
        RequireCommonVersion(other);
        if (other[FromAt] != to || other[ToAt] != self.Replica.ReplicaId)
            throw new IOException($"replica {other[FromAt]} answers there instead of replica {to}");
        if (!IsProof(answer[HelloBytes..], secret, accepted, other, own))
        {
            stream.Write(new byte[ProofBytes]); // A wrong proof tells the other side the reason, and nothing else.
            throw WrongProof(secret, accepted);
        }

        stream.Write(Prove(secret, own, other));
        PeerHello hello = Read(other);
        RequireAlike(self, hello);
        return hello;
    }

    /// <summary>Authenticates a replica that has dialled, and returns its hello.</summary>
    /// <exception cref="IOException">
    /// The other side is not a replica, wants another replica, belongs to another cluster, has another tick, or does
    /// not know the secret.
    /// </exception>
    public static PeerHello Accept(Stream stream, PeerHello self, ReadOnlySpan<byte> secret, byte[]? accepted = null)
    {
        Span<byte> other = stackalloc byte[HelloBytes];
        stream.ReceiveAll(other);
        Check(other);
        (byte from, byte to) = (other[FromAt], other[ToAt]);

        // The answer comes before a refusal, so that the other side can log the reason too.
        Span<byte> own = stackalloc byte[HelloBytes];
        Write(own, self, from);
        stream.Write([.. own, .. Prove(secret, own, other)]);
        RequireCommonVersion(other);
        if (to != self.Replica.ReplicaId)
        {
            throw new IOException(
                $"replica {from} looks for replica {to}, but this is replica {self.Replica.ReplicaId}");
        }

        Span<byte> proof = stackalloc byte[ProofBytes];
        stream.ReceiveAll(proof);
        if (!IsProof(proof, secret, accepted, other, own))
            throw WrongProof(secret, accepted);
        PeerHello hello = Read(other);
        RequireAlike(self, hello);
        return hello;
    }

    private static void Write(Span<byte> hello, PeerHello self, byte to)
    {
        hello.Clear();
        BinaryPrimitives.WriteUInt64LittleEndian(hello, Magic);
        hello[OldestVersionAt] = Version;
        BinaryPrimitives.WriteUInt16LittleEndian(hello[TickAt..], self.TickMs);
        (hello[FromAt], hello[ToAt]) = (self.Replica.ReplicaId, to);
        BinaryPrimitives.WriteUInt16LittleEndian(hello[PortAt..], self.Port);
        self.Replica.Incarnation.TryWriteBytes(hello[IncarnationAt..]);
        self.Replica.ClusterId.TryWriteBytes(hello[ClusterAt..]);
        RandomNumberGenerator.Fill(hello[NonceAt..]);
    }

    private static PeerHello Read(ReadOnlySpan<byte> hello) => new(
        new ReplicaIdentity(
            hello[FromAt],
            new Guid(hello.Slice(IncarnationAt, GuidBytes)),
            new Guid(hello.Slice(ClusterAt, GuidBytes))),
        BinaryPrimitives.ReadUInt16LittleEndian(hello[PortAt..]),
        BinaryPrimitives.ReadUInt16LittleEndian(hello[TickAt..]));

    private static void Check(ReadOnlySpan<byte> hello)
    {
        if (hello[0] == TlsHandshakeRecord)
            throw new IOException("it uses TLS, but this replica does not");
        if (BinaryPrimitives.ReadUInt64LittleEndian(hello) != Magic)
            throw new IOException("it is not a replica of Coordination");
    }

    private static void RequireCommonVersion(ReadOnlySpan<byte> hello)
    {
        int oldest = hello[OldestVersionAt];
        int newest = oldest + hello[FurtherVersionsAt];
        if (oldest > Version || newest < Version)
            throw new IOException($"it speaks the protocol versions {oldest} to {newest}, and this replica {Version}");
    }

    private static void RequireAlike(PeerHello self, PeerHello other)
    {
        byte id = other.Replica.ReplicaId;
        if (self.Replica.HasJoined && other.Replica.HasJoined && self.Replica.ClusterId != other.Replica.ClusterId)
            throw new OtherClusterException($"replica {id} there belongs to another cluster");

        // A replica serves for some of its own ticks after it is cut off. The leader waits for that by its own ticks.
        if (self.TickMs != 0 && other.TickMs != 0 && other.TickMs != self.TickMs)
        {
            throw new IOException($"replica {id} has a tick of {other.TickMs} ms, but replica "
                + $"{self.Replica.ReplicaId} has {self.TickMs} ms, and all members need the same");
        }
    }

    private static IOException WrongProof(ReadOnlySpan<byte> secret, byte[]? accepted) =>
        new(secret.IsEmpty && accepted is null
            ? "it uses a secret, but this replica has none"
            : "it does not know the secret of this cluster");

    /// <summary>Computes the proof of the replica that has sent <paramref name="own"/>.</summary>
    private static byte[] Prove(ReadOnlySpan<byte> secret, ReadOnlySpan<byte> own, ReadOnlySpan<byte> other) =>
        HMACSHA256.HashData(secret, (byte[])[.. own, .. other]);

    private static bool IsProof(
        ReadOnlySpan<byte> shown, ReadOnlySpan<byte> secret, byte[]? accepted, ReadOnlySpan<byte> other,
        ReadOnlySpan<byte> own) =>
        CryptographicOperations.FixedTimeEquals(shown, Prove(secret, other, own))
        || (accepted is not null && CryptographicOperations.FixedTimeEquals(shown, Prove(accepted, other, own)));
}
