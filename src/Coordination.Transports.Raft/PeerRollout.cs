namespace Coordination.Transports.Raft;

/// <summary>
/// A round of switching the secret or TLS between members on while the cluster runs. Set
/// <see cref="RaftReplicaOptions.PeerSecret"/> or <see cref="RaftReplicaOptions.PeerTls"/>, and restart the members one
/// by one in three rounds: to accept it, to use it, and with <see cref="None"/>. It protects nothing before the last
/// round. To switch it off, run the first two rounds in reverse. Then remove the protection and this option.
/// </summary>
public enum PeerRollout
{
    /// <summary>This member uses and requires all that is set.</summary>
    None,

    /// <summary>This member does not prove the secret. It accepts members with it and without it.</summary>
    AcceptSecret,

    /// <summary>This member proves the secret. It accepts members with it and without it.</summary>
    UseSecret,

    /// <summary>This member dials without TLS. It accepts connections with it and without it.</summary>
    AcceptTls,

    /// <summary>This member dials with TLS. It accepts connections with it and without it.</summary>
    UseTls,
}
