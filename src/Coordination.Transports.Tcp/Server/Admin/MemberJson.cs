using System.Globalization;
using System.Text.Json;
using Coordination.Transports.Tcp.Server.FourLetterWords;

namespace Coordination.Transports.Tcp.Server.Admin;

/// <summary>The members of an ensemble and their leader, as AdminServer reports them.</summary>
internal static class MemberJson
{
    private const string Leading = "leader";

    /// <summary>A server that stands alone leads itself.</summary>
    public static void WriteLeader(Utf8JsonWriter json, CoordinationServer server)
    {
        int self = server.Ensemble.Options.Replica;
        IReadOnlyList<MemberView> members = MemberView.ListOf(server);
        int leader = members.Count == 0 && server.Ensemble.Mode is not null ? self : FigureOf(server, "raft_leader");
        json.WriteBoolean("is_leader", server.Ensemble.Mode is Leading or "standalone");
        json.WriteNumber("leader_id", leader);
        json.WriteString("leader_ip", members.FirstOrDefault(member => member.Id == leader)?.Address ?? "");
    }

    public static void WriteVotingView(Utf8JsonWriter json, CoordinationServer server)
    {
        json.WriteStartObject("current_config");
        foreach (MemberView member in MemberView.ListOf(server).Where(member => member.IsVoter))
        {
            json.WriteStartObject(member.Id.ToString(CultureInfo.InvariantCulture));
            WriteOne(json, "server_addresses", member.Address);
            WriteOne(json, "election_addresses", member.ElectionAddress);
            json.WriteString("client_address", "");
            json.WriteString("learner_type", "participant");
            json.WriteEndObject();
        }

        json.WriteEndObject();
    }

    /// <summary>
    /// The members that do not vote, and how many of them are connected. Only a leader reports them, as in ZooKeeper.
    /// </summary>
    public static void WriteObservers(Utf8JsonWriter json, CoordinationServer server)
    {
        MemberView[] observers = server.Ensemble.Mode == Leading
            ? [.. MemberView.ListOf(server).Where(member => !member.IsVoter)]
            : [];
        json.WriteNumber("synced_observers", observers is [] ? 0 : FigureOf(server, "synced_observers"));
        json.WriteStartArray("observers");
        foreach (MemberView observer in observers)
        {
            json.WriteStartObject();
            json.WriteNumber("sid", observer.Id);
            json.WriteString("remote_socket_address", observer.Address);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    /// <summary>Raft has two of the phases of Zab that clients can tell apart: it elects, or it serves.</summary>
    public static void WriteState(Utf8JsonWriter json, CoordinationServer server)
    {
        MemberView? own = MemberView.OwnOf(server);
        json.WriteBoolean("voting", own is { IsVoter: true });
        if (own is null)
        {
            json.WriteString("zabstate", "");
            return;
        }

        long zxid = server.Ensemble.LastZxid.Value;
        json.WriteNumber("myid", own.Id);
        json.WriteBoolean("is_leader", server.Ensemble.Mode == Leading);
        json.WriteString("quorum_address", own.Address);
        json.WriteString("election_address", own.ElectionAddress);
        json.WriteString("client_address", PeerText.Of(server.EndPoint));
        json.WriteString("last_zxid", string.Create(CultureInfo.InvariantCulture, $"0x{zxid:x}"));
        json.WriteNumber("zab_epoch", zxid >> 32);
        json.WriteNumber("zab_counter", zxid & uint.MaxValue);
        json.WriteString("zabstate", server.Ensemble.Mode is null ? "election" : "broadcast");
    }

    private static int FigureOf(CoordinationServer server, string name) =>
        (int)server.Ensemble.ReplicaFigures().FirstOrDefault(figure => figure.Key == name).Value;

    private static void WriteOne(Utf8JsonWriter json, string name, string value)
    {
        json.WriteStartArray(name);
        json.WriteStringValue(value);
        json.WriteEndArray();
    }
}
