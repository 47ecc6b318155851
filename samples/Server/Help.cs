namespace Coordination.Samples.Server;

/// <summary>The text of <c>--help</c>.</summary>
internal static class Help
{
    public const string Text = """
        A coordination server for every client that speaks ZooKeeper's protocol. With --data it keeps all that it has
        answered; without, what is in it ends with the process. When it serves it prints "ready ADDRESS:PORT"; it ends
        by SIGTERM or SIGINT.

          --client-port P                    port for clients, 0 for a free one                       (2181)
          --data DIR                         directory that everything is kept in, made if need be    (none)
          --id N, --peers 1=HOST:PORT,…      replica 1 to 7 of several; needs --data. --peers is the same on each
          --peer-secret-file F               what replicas prove themselves by                        (none)
          --accepted-peer-secret-file F      a second secret, accepted while the secret is changed    (none)
          --peer-tls-cert PEM, --peer-tls-key PEM, --peer-tls-ca PEM
                                             replicas speak TLS and prove themselves by certificates  (none)
          --peer-rollout R                   accept-secret, use-secret, accept-tls or use-tls: a round of
                                             switching the secret or TLS on while the cluster runs    (none)
          --reconfig                         a super user may add and remove replicas by ZooKeeper's reconfig
          --auto-join                        a replica with an empty --data adds itself, or replaces a lost one;
                                             without either flag, the ids and addresses in --peers are binding,
                                             which the log calls FixedPeers: such a leader adds no replica
          --backup FILE                      where all is saved to on SIGHUP, while the server runs    (none)
          --restore FILE                     fills an empty --data from a backup; on each replica the same
          --import DIR                       fills an empty --data from a ZooKeeper's dataDir, which must not run
          --import-log DIR                   its dataLogDir, if it has one
          --accept-import-loss               imports the rest if transactions or ACLs are missing, and warns of them
          --salvage DIR                      fills an empty --data from what is left of a cluster; once per replica
          --address A                        address to bind                                          (127.0.0.1)
          --tick-ms N                        ZooKeeper's tick, or with --peers the heartbeat          (1000, or 50)
          --min-session-ms N                 shortest session time-out granted       (1000, or 2 ticks if less)
          --max-session-ms N                 longest session time-out granted        (40000, or 20 ticks if more)
                                             the first default is 50 or more; with --peers both ignore the tick
          --four-letter-words LIST           comma list of those answered, * for all                  (srvr,ruok,mntr)
          --super-digest USER:BASE64SHA1     the super user, as ZooKeeper's superDigest               (none)
          --sasl-user NAME=PASSWORD          an account for SASL DIGEST-MD5; repeatable               (none: refused)
          --sasl-super NAME                  a SASL user that is a super user; repeatable             (none)
          --require-auth                     nothing but handshake, ping and auth before a client has authenticated
          --require-auth-by LIST             the same, by some of digest,sasl,x509; any password passes as digest
          --enforce-quota                    hard quotas are enforced
          --container-check-ms N             how often containers and TTL znodes are looked at        (60000)
          --max-connections N                connections in all, 0 for no limit                       (10000)
          --max-connections-per-address N    connections from one address, 0 for no limit             (60)
          --max-frame BYTES                  longest request, jute.maxbuffer; 8 MiB of data at most   (1048575)
          --max-answer BYTES                 longest list or multi-read; less with little memory      (67108864)
          --read-only                        a replica without quorum lets clients read that accept it
          --tls-port P                       a second port for clients, which speaks TLS; needs the next two
          --tls-cert PEM, --tls-key PEM      the server's certificate and key
          --tls-ca PEM                       who signs the clients' certificates
          --tls-client-auth none|want|need   whether clients must have one                            (none)
          --metrics-port P                   HTTP on 127.0.0.1: /metrics for Prometheus, /commands as AdminServer
          --allow-snapshot                   /commands/snapshot sends a backup; close the ACL of the root first
          --help                             this text
        """;
}
