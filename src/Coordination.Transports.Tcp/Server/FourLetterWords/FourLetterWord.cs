using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;
using Coordination.Ensemble;
using Coordination.Protocol;
using Coordination.Transports.Tcp.Server.Admin;

namespace Coordination.Transports.Tcp.Server.FourLetterWords;

/// <summary>
/// The four-letter words: commands that a client sends as the first bytes of a connection, instead of asking for a
/// session. The answer is text (zookeeperAdmin, "The Four Letter Words"). Read as a length, each word is longer than
/// any frame may be.
/// </summary>
internal static class FourLetterWord
{
    private const int Length = 4;
    private const string Everything = "*";
    private const string ReadOnlyWord = "isro";

    /// <summary>The only word with an argument: the mask, 8 bytes, big-endian.</summary>
    private const string SetTraceMask = "stmk";

    private static readonly Dictionary<string, Func<CoordinationServer, string>> Words = new(StringComparer.Ordinal)
    {
        ["ruok"] = static _ => "imok",
        [ReadOnlyWord] = static server =>
            server.Ensemble.Mode switch { null => "null", CoordinationEnsemble.ReadOnlyMode => "ro", _ => "rw" },
        ["srvr"] = ServerReports.Server,
        ["stat"] = ServerReports.Stat,
        ["mntr"] = MonitorReport.Make,
        ["conf"] = Configuration,
        ["envi"] = ServerReports.Environment,
        ["cons"] = ConnectionReports.Make,
        ["crst"] = ConnectionReports.Reset,
        ["srst"] = ServerReports.Reset,
        ["dirs"] = ServerReports.Directories,
        ["hash"] = ServerReports.Hash,
        ["wchs"] = WatchReports.Summary,
        ["wchc"] = WatchReports.BySession,
        ["wchp"] = WatchReports.ByPath,
        ["dump"] = SessionReports.Make,
        ["gtmk"] = TraceMask,
        [SetTraceMask] = TraceMask,
    };

    /// <summary>All words, as the end of a sentence.</summary>
    public static string Known => string.Join(", ", Words.Keys);

    public static bool IsKnown(string word) => Words.ContainsKey(word);

    /// <summary>Whether a connection begins with a word, and not with a frame.</summary>
    public static bool TryRead(ReadOnlySpan<byte> received, [NotNullWhen(true)] out string? word)
    {
        word = null;
        if (received.Length < Length || received[..Length].ContainsAnyExceptInRange((byte)'a', (byte)'z'))
            return false;
        string read = Encoding.ASCII.GetString(received[..Length]);
        word = IsKnown(read) ? read : null;
        return word is not null;
    }

    /// <summary>
    /// Writes the answer, or that the word is not allowed (<c>CommandExecutor</c>). False if the argument has not come
    /// yet.
    /// </summary>
    public static bool TryAnswer(
        CoordinationServer server, string word, ReadOnlySpan<byte> received, JuteWriter writer)
    {
        bool isAllowed = IsAllowed(server, word);
        if (word == SetTraceMask && isAllowed)
        {
            if (!BinaryPrimitives.TryReadInt64BigEndian(received[Length..], out long mask))
                return false;
            server.Ports.TraceMask = mask;
        }

        string text = isAllowed ? Words[word](server) : $"{word} is not executed because it is not in the whitelist.\n";
        writer.WriteRaw(Encoding.UTF8.GetBytes(text));
        return true;
    }

    // ZooKeeper refuses most words without a quorum, and Solr recognizes an outage only by that. Solr asks this word
    // too, so the others can go on showing their figures.
    private static string Configuration(CoordinationServer server) =>
        server.Ensemble.Mode is null ? $"{AdminCommands.NotServing}\n" : ServerReports.Configuration(server);

    private static string TraceMask(CoordinationServer server) =>
        server.Ports.TraceMask.ToString(CultureInfo.InvariantCulture);

    // Clients that can only read ask all servers whether one can write. Without an answer they stay where they are.
    private static bool IsAllowed(CoordinationServer server, string word)
    {
        IList<string> allowed = server.Options.FourLetterWords;
        return allowed.Contains(word) || allowed.Contains(Everything)
            || (word == ReadOnlyWord && server.Ensemble.Options.ServesReadOnly);
    }
}
