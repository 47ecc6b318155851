using System.Buffers.Text;
using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using Coordination.Ensemble;
using Coordination.Transports.InMemory;
using Coordination.Transports.Raft;
using Coordination.Transports.Tcp.Server;
using Coordination.Transports.Tcp.Tls;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Coordination.Samples.Server;

/// <summary>The command line. Each flag changes an option of the ensemble or of the server.</summary>
internal sealed class ServerFlags
{
    private const string DataFlag = "--data";
    private const int MostId = 7;
    private const int ShortestSessionMs = 50;
    private const int LeastMinSessionMs = 1_000;
    private const int MostMaxSessionMs = 40_000;
    private const int UsualTickMs = 1_000;
    private const int MostHeldBytes = 8 << 20;

    // Schemes that prove an identity. An address proves none.
    private static readonly string[] Proofs = ["digest", "x509", "sasl"];

    // Without a directory these have no effect.
    private static readonly string[] OfReplicas =
    [
        "--id", "--peers", "--peer-secret-file", "--peer-tls-cert", "--peer-tls-key", "--peer-tls-ca",
        "--accepted-peer-secret-file", "--peer-rollout",
        "--backup", "--restore", "--import", "--import-log", "--salvage",
    ];

    private readonly ILogger _logger;
    private readonly PeerProtection _peers;
    private readonly Dictionary<string, string> _saslUsers = new(StringComparer.Ordinal);
    private IPAddress _address = IPAddress.Loopback;
    private int _port = CoordinationServerOptions.DefaultPort;
    private bool _hasNamedSchemes;
    private int? _tickMs;
    private int? _minSessionMs;
    private int? _maxSessionMs;
    private int? _tlsPort;
    private string? _certificate;
    private string? _key;
    private AuthorityFile? _authorities;
    private ClientCertificateMode _clientCertificates;

    private ServerFlags(ILogger logger, bool isDurable)
    {
        _logger = logger;
        _peers = new PeerProtection(logger);
        Ensemble = isDurable ? new RaftReplicaOptions { RefuseDamagedSnapshot = true } : new InMemoryEnsembleOptions();
    }

    /// <summary>The ensemble's options; with a directory, <see cref="RaftReplicaOptions"/>.</summary>
    public EnsembleOptions Ensemble { get; }

    private RaftReplicaOptions? Durable => Ensemble as RaftReplicaOptions;

    /// <summary>The first content of the directory, and the file for backups.</summary>
    public StoredData Stored { get; } = new();

    /// <summary>The options of the client port.</summary>
    public CoordinationServerOptions Server { get; } = new() { UsesOwnThreads = true };

    /// <summary>The options of a second port that speaks TLS; null for none.</summary>
    public CoordinationServerOptions? TlsServer { get; private set; }

    /// <summary>The port of metrics and commands; null for none.</summary>
    public int? MetricsPort { get; private set; }

    /// <summary>Reads the command line. The fault names the wrong flag; it is null if there is none.</summary>
    /// <param name="args">The command line.</param>
    /// <param name="fault">The fault, or null.</param>
    /// <param name="logger">Gets a warning if a renewed certificate cannot be used.</param>
    public static ServerFlags Parse(string[] args, out string? fault, ILogger? logger = null)
    {
        var flags = new ServerFlags(logger ?? NullLogger.Instance, args.Contains(DataFlag, StringComparer.Ordinal));
        fault = null;
        for (int i = 0; i < args.Length && fault is null; i++)
        {
            string flag = args[i];
            if (flags.TrySwitch(flag))
                continue;
            if (flags.Durable is null && OfReplicas.Contains(flag, StringComparer.Ordinal))
                fault = $"{flag} is for replicas, which need --data.";
            else if (i + 1 == args.Length || (flag is DataFlag or "--backup" && IsFlag(args[i + 1])))
                fault = FlagFault.NoValue(flag);
            else
                fault = flags.Set(flag, args[++i]);
        }

        try
        {
            fault ??= flags.Finish();
        }
        catch (Exception error) when (IsOfFile(error) || error is CryptographicException or ArgumentException)
        {
            fault = $"--tls-cert, --peer-tls-cert or another file of TLS: {error.Message}";
        }

        fault = fault?.ReplaceLineEndings(" "); // It may repeat a value that has several lines.
        return flags;
    }

    /// <summary>Warns if replicas do not authenticate each other. The library only informs of it on loopback.</summary>
    public void WarnOfUnauthenticatedPeers(ILogger logger)
    {
        if (Durable is not { Peers.Count: > 0, PeerSecret: null or "", PeerTls: null })
            return; // The library warns of a rollout.
        logger.LogWarning(
            "Neither --peer-secret-file nor --peer-tls-cert is set. Any program of this machine can act as a replica.");
    }

    /// <summary>Warns of flags for TLS that protect nothing.</summary>
    public void WarnOfUnusedTls(ILogger logger)
    {
        if (_tlsPort is null && (_key is not null || _authorities is not null || _clientCertificates != default))
            logger.LogWarning("--tls-key, --tls-ca and --tls-client-auth have no effect without --tls-port.");
        else if (_authorities is { WasEmpty: true })
            logger.LogWarning("--tls-ca has no valid certificate, so client certificates are refused.");
    }

    /// <summary>Warns of values that would fail only when an operator relies on them.</summary>
    public void WarnOfLateFailures(ILogger logger)
    {
        if (Stored.Backup is { } backup && !Directory.Exists(Path.GetDirectoryName(Path.GetFullPath(backup))))
            logger.LogWarning("The folder of --backup {Path} is missing. Backups fail until you create it.", backup);
        if (Durable is { AcceptedPeerSecret: "" })
            logger.LogWarning("--accepted-peer-secret-file names an empty file, so no second secret is accepted.");
        if (Ensemble.SuperDigest is { } super && !IsSha1(super[(super.LastIndexOf(':') + 1)..]))
            logger.LogWarning("--super-digest matches no password. It needs the Base64 of the SHA-1 of USER:PASSWORD.");
        if (Ensemble.RequiredAuthSchemes.Count > 0 && !_hasNamedSchemes)
            logger.LogWarning("--require-auth admits every name and password as digest. See --require-auth-by.");
    }

    // An unset variable of a shell leaves a flag without its value. Any text would pass as the path of a new file.
    private static bool IsFlag(string argument) => argument.StartsWith("--", StringComparison.Ordinal);

    private static bool IsSha1(string text) => Base64.IsValid(text, out int bytes) && bytes == SHA1.HashSizeInBytes;

    private static bool IsOfFile(Exception error) => error is IOException or UnauthorizedAccessException;

    /// <summary>Whether a file exists. Throws if it cannot be read.</summary>
    private static bool CanRead(string path)
    {
        if (!File.Exists(path))
            return false;

        // A file of length 0 may be a named pipe. Opening and closing it here would give its writer an error.
        var file = new FileInfo(Path.GetFullPath(path)); // A symbolic link has a length of its own.
        if ((file.ResolveLinkTarget(returnFinalTarget: true) ?? file) is FileInfo { Exists: true, Length: > 0 })
            File.OpenHandle(path).Dispose();
        return true;
    }

    /// <summary>Applies a flag with a value. Returns the fault; null if there is none.</summary>
    private string? Set(string flag, string value)
    {
        try
        {
            if (!TrySet(flag, value))
                return FlagFault.Wrong(flag, value);
        }
        catch (Exception error) when (IsOfFile(error))
        {
            return $"{flag}: {error.Message}";
        }

        return FindFault();
    }

    private bool TrySwitch(string flag)
    {
        switch (flag)
        {
            case "--read-only": // A server without peers always has its quorum.
                return Durable is not { } replica || Is(replica.ReadOnlyWithoutQuorum = true);
            case "--reconfig": // It also has no members that could change.
                return Durable is not { } member || Is(member.AllowReconfiguration = true);
            case "--auto-join":
                return Durable is not { } joining || Is(joining.AutoJoin = true);
            case "--accept-import-loss":
                return Is(Stored.AcceptsImportLoss = true);
            case "--require-auth":
                return Ensemble.RequiredAuthSchemes.Count > 0 || Is(Ensemble.RequiredAuthSchemes = Proofs);
            case "--enforce-quota":
                return Enforce();
            case "--allow-snapshot":
                return Is(Server.AllowSnapshotCommand = true);
            default:
                return false;
        }
    }

    private bool TrySet(string flag, string value) => flag switch
    {
        DataFlag => Durable is { } own && !string.IsNullOrWhiteSpace(value) && Is(own.Directory = value),
        "--peers" => Durable is { } own && TryName(own, value),
        "--peer-secret-file" => Durable is { } own && File.Exists(value)
            && Is(own.PeerSecret = File.ReadAllText(value).Trim()),
        "--accepted-peer-secret-file" => Durable is { } own && File.Exists(value)
            && Is(own.AcceptedPeerSecret = File.ReadAllText(value).Trim()),
        "--peer-tls-cert" => CanRead(value) && Is(_peers.Certificate = value),
        "--peer-tls-key" => CanRead(value) && Is(_peers.Key = value),
        "--peer-tls-ca" => File.Exists(value) && !(_peers.Authorities = AuthorityFile.Open(value)).WasEmpty,
        "--peer-rollout" => Durable is { } own && PeerProtection.RolloutOf(value) is { } round
            && Is(own.PeerRollout = round),
        "--backup" => ReplacedFile.MayBeAt(value) && Is(Stored.Backup = value),
        "--restore" => CanRead(value) && Is(Stored.Restored = value),
        "--import" => Directory.Exists(value) && Is(Stored.Imported = value),
        "--import-log" => Directory.Exists(value) && Is(Stored.ImportedLog = value),
        "--salvage" => Directory.Exists(value) && Is(Stored.Salvaged = [.. Stored.Salvaged, value]),
        "--address" => IPAddress.TryParse(value, out IPAddress? address) && Is(_address = address),
        "--four-letter-words" => TryAllow(value.Split(',')),
        "--tls-cert" => CanRead(value) && Is(_certificate = value),
        "--tls-key" => CanRead(value) && Is(_key = value),
        "--tls-ca" => File.Exists(value) && Is(_authorities = AuthorityFile.Open(value)),
        "--tls-client-auth" => value is "none" or "want" or "need"
            && Enum.TryParse(value, ignoreCase: true, out _clientCertificates),
        "--require-auth-by" => value.Split(',') is var schemes && schemes.All(Proofs.Contains)
            && Is(Ensemble.RequiredAuthSchemes = schemes) && Is(_hasNamedSchemes = true),
        "--sasl-user" => TryAddUser(value),
        "--sasl-super" => value.Length > 0 && Is(Ensemble.SuperSaslUsers = [.. Ensemble.SuperSaslUsers, value]),
        "--super-digest" => value.Contains(':', StringComparison.Ordinal) && Is(Ensemble.SuperDigest = value),
        _ => int.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out int number)
            && TrySet(flag, number),
    };

    private bool TrySet(string flag, int value) => flag switch
    {
        "--id" => Durable is { } own && value is > 0 and <= MostId && Is(own.Replica = (byte)value),
        "--client-port" => value <= IPEndPoint.MaxPort && Is(_port = value),
        "--tls-port" => value <= IPEndPoint.MaxPort && Is(_tlsPort = value),
        "--tick-ms" => value > 0 && Is(_tickMs = value),
        "--min-session-ms" => value > 0 && Is(_minSessionMs = value),
        "--max-session-ms" => value > 0 && Is(_maxSessionMs = value),
        "--container-check-ms" => value > 0 && Is(Ensemble.ReapInterval = TimeSpan.FromMilliseconds(value)),
        "--max-connections" => Is(Ensemble.Limits.Connections = value == 0 ? int.MaxValue : value),
        "--max-connections-per-address" => Is(Ensemble.Limits.ConnectionsPerAddress = value),
        "--max-frame" => value > 0 && Is(Server.MaxFrameBytes = value),
        "--max-answer" => value > 0 && Is(Server.MaxAnswerBytes = value),
        "--metrics-port" => value <= IPEndPoint.MaxPort && Is(MetricsPort = value),
        _ => false,
    };

    private static bool TryName(RaftReplicaOptions options, string value)
    {
        var peers = new List<RaftPeer>();
        foreach (string peer in value.Split(','))
        {
            if (peer.Split('=') is not [var id, var address] || !byte.TryParse(id, out byte number))
                return false;
            peers.Add(new RaftPeer(number, address));
        }

        return Is(options.Peers = peers);
    }

    private bool Enforce()
    {
        if (Ensemble is RaftReplicaOptions durable)
            durable.EnforceQuota = true;
        else if (Ensemble is InMemoryEnsembleOptions inMemory)
            inMemory.EnforceQuota = true;
        return true;
    }

    private bool TryAllow(string[] words)
    {
        Server.FourLetterWords.Clear();
        foreach (string word in words)
            Server.FourLetterWords.Add(word.Trim());
        return true;
    }

    private bool TryAddUser(string value)
    {
        int equals = value.IndexOf('=', StringComparison.Ordinal);
        return equals > 0 && equals + 1 < value.Length && _saslUsers.TryAdd(value[..equals], value[(equals + 1)..]);
    }

    // ZooKeeper's bounds are 2 and 20 ticks; ours are at least as wide as its defaults.
    private string? Finish()
    {
        if (Stored.HasSeveralSources)
            return "--restore, --import and --salvage exclude each other.";
        if (Stored is { ImportedLog: not null, Imported: null })
            return "--import-log is of no use without --import.";
        if (Stored is { AcceptsImportLoss: true, Imported: null })
            return "--accept-import-loss is of no use without --import.";
        int tickMs = _tickMs ?? UsualTickMs;
        if (Durable is { Peers.Count: > 0 } replica)
        {
            if (_tickMs is { } heartbeat)
                replica.Tick = TimeSpan.FromMilliseconds(heartbeat);
            tickMs = UsualTickMs;
            replica.FixedPeers = !replica.AllowReconfiguration && !replica.AutoJoin;
        }

        if (_peers.Finish(Durable, Stored.HasSource) is { } unprotected)
            return unprotected;

        // Longer requests are of use only if a znode may be as long.
        if (Server.MaxFrameBytes > EnsembleLimits.DefaultBytes)
            Ensemble.Limits.DataBytes = Math.Min(Server.MaxFrameBytes, MostHeldBytes);
        long minMs = _minSessionMs ?? Math.Clamp(2L * tickMs, ShortestSessionMs, LeastMinSessionMs);
        long maxMs = _maxSessionMs ?? Math.Max(MostMaxSessionMs, 20L * tickMs);
        Ensemble.MinSessionTimeout = TimeSpan.FromMilliseconds(minMs);
        Ensemble.MaxSessionTimeout = TimeSpan.FromMilliseconds(maxMs);
        Server.EndPoint = new IPEndPoint(_address, _port);
        Server.MaxSockets = Math.Max(Server.MaxSockets, Ensemble.Limits.Connections);
        Server.MaxOutstanding = Ensemble.Limits.Outstanding;
        Server.SaslUsers = _saslUsers;
        if (FindFault() is { } fault)
            return WithCause(fault);
        if (_tlsPort is not { } port)
            return _certificate is null ? null : "--tls-cert is of no use without --tls-port.";
        if (_certificate is null || _key is null)
            return "--tls-port needs --tls-cert and --tls-key.";
        TlsServer = MakeTlsServer(port, new PemCertificate(_certificate, _key, _logger));
        return null;
    }

    /// <summary>If the wrong bound of sessions is a default, names the flag that has made it wrong.</summary>
    private string WithCause(string fault)
    {
        bool isOfMin = fault.StartsWith("--min-session-ms", StringComparison.Ordinal);
        if ((isOfMin ? _minSessionMs : _maxSessionMs) is not null)
            return fault;
        return Ensemble.MinSessionTimeout > Ensemble.MaxSessionTimeout
            ? $"--min-session-ms is {_minSessionMs}, but the default of {fault}"
            : $"--tick-ms is {_tickMs}, so the default of {fault}";
    }

    /// <summary>The first fault of the options, with the name of its flag; null if there is none.</summary>
    private string? FindFault()
    {
        string[] faults =
        [
            .. new EnsembleOptionsValidator().Validate(name: null, Ensemble).Failures ?? [],
            .. new CoordinationServerOptionsValidator().Validate(name: null, Server).Failures ?? [],
        ];
        return faults is [var first, ..] ? FlagFault.OfOptions(first) : null;
    }

    private CoordinationServerOptions MakeTlsServer(int port, PemCertificate certificate)
    {
        var options = new CoordinationServerOptions
        {
            EndPoint = new IPEndPoint(_address, port),
            MaxFrameBytes = Server.MaxFrameBytes,
            MaxAnswerBytes = Server.MaxAnswerBytes,
            MaxSockets = Server.MaxSockets,
            MaxOutstanding = Server.MaxOutstanding,
            SaslUsers = Server.SaslUsers,
            Tls = new TlsServerOptions
            {
                Certificate = () => certificate.Current,
                ClientCertificates = _clientCertificates,
                ClientAuthorities = _authorities?.Read,
            },
        };
        options.FourLetterWords.Clear();
        foreach (string word in Server.FourLetterWords)
            options.FourLetterWords.Add(word);
        return options;
    }

    /// <summary>Lets an assignment be part of a condition.</summary>
    private static bool Is<T>(T assigned) => assigned is not null;
}
