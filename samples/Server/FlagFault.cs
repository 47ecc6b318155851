using System.Net;
using Coordination.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Tcp.Server;

namespace Coordination.Samples.Server;

/// <summary>Describes a wrong flag: its value, and the valid ones.</summary>
internal static class FlagFault
{
    private const string File = "the path of an existing file";
    private const string Authorities = "the path of a PEM file with certificates";
    private const string Folder = "the path of an existing directory";
    private const string Milliseconds = "a whole number of milliseconds from 1";
    private const string Size = "a whole number of bytes from 1024";
    private const string Limit = "a whole number from 0";

    private static readonly string Port = $"a port from 0 to {IPEndPoint.MaxPort}";

    private static readonly Dictionary<string, string> Expected = new(StringComparer.Ordinal)
    {
        ["--data"] = "the path of a directory",
        ["--id"] = "the number of this replica, from 1 to 7",
        ["--peers"] = "every replica as ID=HOST:PORT, with commas between",
        ["--peer-secret-file"] = File,
        ["--accepted-peer-secret-file"] = File,
        ["--peer-tls-cert"] = File,
        ["--peer-tls-key"] = File,
        ["--peer-tls-ca"] = Authorities,
        ["--peer-rollout"] = "accept-secret, use-secret, accept-tls, use-tls or none",
        ["--backup"] = "the path of a file",
        ["--restore"] = File,
        ["--import"] = Folder,
        ["--import-log"] = Folder,
        ["--salvage"] = Folder,
        ["--address"] = "an IP address",
        ["--client-port"] = Port,
        ["--tls-port"] = Port,
        ["--metrics-port"] = Port,
        ["--four-letter-words"] = "four-letter words with commas between",
        ["--tls-cert"] = File,
        ["--tls-key"] = File,
        ["--tls-ca"] = Authorities,
        ["--tls-client-auth"] = "none, want or need",
        ["--require-auth-by"] = "some of digest, sasl and x509, with commas between",
        ["--sasl-user"] = "NAME=PASSWORD, with each name once",
        ["--sasl-super"] = "the name of a SASL user",
        ["--super-digest"] = "USER:HASH",
        ["--tick-ms"] = Milliseconds,
        ["--min-session-ms"] = Milliseconds,
        ["--max-session-ms"] = Milliseconds,
        ["--container-check-ms"] = Milliseconds,
        ["--max-connections"] = Limit,
        ["--max-connections-per-address"] = Limit,
        ["--max-frame"] = Size,
        ["--max-answer"] = Size,
    };

    // The options that a flag can set to a value which the library refuses.
    private static readonly Dictionary<string, string> FlagsOfOptions = new(StringComparer.Ordinal)
    {
        [nameof(RaftReplicaOptions.Directory)] = "--data",
        [nameof(RaftReplicaOptions.Peers)] = "--peers",
        [nameof(RaftReplicaOptions.PeerRollout)] = "--peer-rollout",
        [nameof(RaftReplicaOptions.Tick)] = "--tick-ms",
        [nameof(EnsembleOptions.MinSessionTimeout)] = "--min-session-ms",
        [nameof(EnsembleOptions.MaxSessionTimeout)] = "--max-session-ms",
        [nameof(EnsembleOptions.ReapInterval)] = "--container-check-ms",
        [nameof(CoordinationServerOptions.MaxFrameBytes)] = "--max-frame",
        [nameof(CoordinationServerOptions.MaxAnswerBytes)] = "--max-answer",
        [nameof(CoordinationServerOptions.FourLetterWords)] = "--four-letter-words",
    };

    public static string NoValue(string flag) => Expected.TryGetValue(flag, out string? expected)
        ? $"{flag} has no value; it must be {expected}."
        : Unknown(flag);

    public static string Wrong(string flag, string value)
    {
        if (!Expected.TryGetValue(flag, out string? expected))
            return Unknown(flag);

        // A password is not repeated in a message that others may read.
        return flag is "--sasl-user" or "--super-digest"
            ? $"{flag} must be {expected}."
            : $"{flag} is '{value}'; it must be {expected}.";
    }

    /// <summary>Names flags in one message of the library, which begins with an option. Returns one line.</summary>
    public static string OfOptions(string message)
    {
        string option = message.Split(' ')[0];
        return (FlagsOfOptions.GetValueOrDefault(option, option) + message[option.Length..])
            .Replace("under its number", "under its --id", StringComparison.Ordinal)
            .Replace(
                "AcceptedPeerSecret is set without PeerSecret",
                "--accepted-peer-secret-file needs --peer-secret-file",
                StringComparison.Ordinal)
            .Replace("PeerSecret nor PeerTls", "--peer-secret-file nor --peer-tls-cert", StringComparison.Ordinal)
            .Replace(
                "AutoJoin needs Peers that name other members too, or FindPeers.",
                "--auto-join needs --peers that name other members too; a sole member grows with --reconfig.",
                StringComparison.Ordinal)
            .Replace("needs PeerSecret", "needs --peer-secret-file", StringComparison.Ordinal)
            .Replace("needs PeerTls", "needs --peer-tls-cert", StringComparison.Ordinal)
            .Replace("excludes AcceptedPeerSecret", "excludes --accepted-peer-secret-file", StringComparison.Ordinal)
            .ReplaceLineEndings(" ");
    }

    /// <summary>Names flags in a message of the library about files.</summary>
    public static string OfFiles(string message) =>
        message.Replace("with acceptLoss", "with --accept-import-loss", StringComparison.Ordinal);

    private static string Unknown(string flag) => $"{flag} is unknown; --help lists all flags.";
}
