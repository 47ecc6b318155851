using System.Text;
using Coordination.Raft;
using Coordination.Raft.Log;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;
using Coordination.Tests.Raft.Simulated;

namespace Coordination.Tests.Raft.Stories;

/// <summary>
/// A text of commands, each in a line of its own that begins with <c>&gt;</c>, and what the replicas say to them. Lines
/// that begin with <c>#</c> tell why.
/// </summary>
internal sealed class Story
{
    private readonly StringBuilder _text = new();
    private RaftWorld _world = new(voters: 1);
    private int _number;

    /// <summary>The story as it goes: the same text, if what it expects is right.</summary>
    public static string Tell(string text)
    {
        var story = new Story();
        foreach (string line in text.Split('\n'))
        {
            if (line.StartsWith('#') || line.Length == 0)
                story._text.Append(line).Append('\n');
            else if (line.StartsWith("> ", StringComparison.Ordinal))
                story.Do(line);
        }

        return story._text.ToString().TrimEnd('\n') + "\n";
    }

    private void Do(string line)
    {
        Say(line);
        string[] words = line[2..].Split(' ');
        if (words[0] == "cluster")
            _world = new RaftWorld(int.Parse(words[1]), int.Parse(words[^1]), seed: 1, Configure);
        _world.Told = [];
        foreach (RaftLetter letter in Act(words[0], words[1..]))
            Say($"  {letter.From}->{letter.To} {Describe(letter.Message)}");
        foreach ((byte replica, RaftOutput output) in _world.Told)
        {
            if (Describe(output) is { } told)
                Say($"  {replica} {told}");
        }
    }

    private static RaftConfig Configure(RaftConfig config) =>
        config with
        {
            EntriesKeptBehindSnapshot = 0,
            MostMessagesInFlight = 2,
            MostBytesInFlight = 2 * RaftLog.EntryBytes,
            MostBytesPerMessage = 1,
        };

    private IEnumerable<RaftLetter> Act(string command, string[] words)
    {
        switch (command)
        {
            case "deliver" or "drop":
                return Move(words[0], isLost: command == "drop");
            case "network":
                return _world.Network.ToArray();
            case "status":
                foreach (RaftReplica replica in _world.Replicas)
                    Say($"  {replica}");
                break;
            case "log":
                Say("  " + Describe(Log(Replica(words[0]))));
                break;
            case "settle":
                _world.Settle(letter => IsLost(letter, words));
                break;
            case "tick":
                _world.Tick(int.Parse(words[0]), letter => IsLost(letter, words));
                break;
            case "cluster":
                break;
            default:
                Act(command, Replica(words[0]), words[1..]);
                break;
        }

        return [];
    }

    // "-3" cuts replica 3 off.
    private static bool IsLost(RaftLetter letter, string[] words) =>
        words.Contains($"-{letter.From}") || words.Contains($"-{letter.To}");

    private void Act(string command, RaftReplica replica, string[] words)
    {
        switch (command)
        {
            case "campaign":
                replica.Step(RaftInput.Campaign.Instance);
                break;
            case "persist":
                replica.Persist(words.Length == 0 ? int.MaxValue : int.Parse(words[0]));
                break;
            case "propose":
                Proposal[] proposals = Array.ConvertAll(
                    words, word => new Proposal(++_number, EntryKind.Command, Encoding.UTF8.GetBytes(word)));
                replica.Step(new RaftInput.Propose(proposals));
                break;
            case "read":
                replica.Read(++_number);
                break;
            case "wait":
                for (int i = int.Parse(words[0]); i > 0; i--)
                    replica.Step(RaftInput.Tick.Instance);
                break;
            case "hold" or "release":
                replica.IsDiskHeld = command == "hold";
                break;
            case "crash":
                replica.Crash();
                break;
            case "start":
                replica.Start();
                break;
            case "snapshot":
                replica.TakeSnapshot(keptEntries: 0);
                break;
            case "transfer":
                replica.Step(new RaftInput.TransferLeadership(byte.Parse(words[0])));
                break;
            case "unreachable":
                replica.Step(new RaftInput.PeerUnreachable(byte.Parse(words[0])));
                break;
            case "members":
                replica.Step(new RaftInput.ChangeMembers(++_number, Array.ConvertAll(words, RaftWorld.MemberOf)));
                break;
            default:
                throw new ArgumentException($"There is no command '{command}'.");
        }
    }

    private List<RaftLetter> Move(string link, bool isLost)
    {
        var moved = new List<RaftLetter>();
        foreach (RaftLetter letter in _world.Network.ToArray())
        {
            if ($"{letter.From}->{letter.To}" != link)
                continue;
            moved.Add(letter);
            int at = _world.Network.IndexOf(letter);
            if (isLost)
                _world.Network.RemoveAt(at);
            else
                _world.Deliver(at);
        }

        return moved;
    }

    private RaftReplica Replica(string id) => _world[int.Parse(id)];

    private void Say(string line) => _text.Append(line).Append('\n');

    private static ReadOnlyMemory<Entry> Log(RaftReplica replica) =>
        replica.Core!.State.Log.Slice(replica.Core.State.Log.Start.Index + 1, replica.Core.Last.Index);

    private static string Describe(ReadOnlyMemory<Entry> entries) =>
        string.Join(' ', entries.ToArray().Select(Describe));

    private static string Describe(Entry entry) => entry.Kind == EntryKind.Command
        ? $"{entry.Index}.{entry.Term}={Encoding.UTF8.GetString(entry.Payload.Span)}"
        : $"{entry.Index}.{entry.Term}={entry.Kind}";

    private static string Describe(LogPosition position) => $"{position.Index}.{position.Term}";

    private static string Describe(RaftMessage message) => $"term {message.Term}: " + message switch
    {
        VoteRequest { IsPreVote: true } request => $"would you vote for me? log ends {Describe(request.Last)}",
        VoteRequest request => $"vote for me; log ends {Describe(request.Last)}",
        VoteAnswer answer => $"{(answer.IsGranted ? "yes" : "no")} for term {answer.Campaign}",
        AppendRequest append =>
            $"after {Describe(append.Previous)} [{Describe(append.Entries)}] commit {append.Commit}",
        AppendAnswer answer => $"has up to {answer.Match}",
        AppendRejection rejection => $"has no {rejection.Previous}, perhaps {Describe(rejection.Hint)}",
        Heartbeat heartbeat => $"heartbeat, committed {Describe(heartbeat.Committed)}",
        HeartbeatAnswer => "heard",
        CommitNotice notice => $"committed {Describe(notice.Committed)}",
        ReadRequest => "which index?",
        ReadAnswer answer => $"index {answer.Index}",
        TakeOver => "take over",
        SnapshotReceived snapshot => $"snapshot up to {Describe(snapshot.Position)}",
        _ => message.ToString(),
    };

    private static string? Describe(RaftOutput output) => output switch
    {
        RaftOutput.RoleChanged role => $"is {role.Role} of term {role.Term}, leader {role.Leader}",
        RaftOutput.Accepted accepted => $"accepts {accepted.Proposals.Length} at {accepted.FirstIndex}",
        RaftOutput.Refused refused => $"refuses {refused.Proposals.Length}: {refused.Reason}",
        RaftOutput.Apply apply => $"applies {Describe(apply.Entries)}",
        RaftOutput.Append { TruncateFrom: > 0 } append => $"truncates from {append.TruncateFrom}",
        RaftOutput.InstallSnapshot install => $"installs the snapshot up to {Describe(install.Position)}",
        RaftOutput.SendSnapshot send => $"sends a snapshot to {send.Peer}",
        RaftOutput.ReadReady read => $"may read at {read.Index}",
        RaftOutput.ReadFailed => "cannot read",
        _ => null,
    };
}
