using Coordination.Raft.Internal;
using Coordination.Raft.Members;

namespace Coordination.Raft.Quorum;

/// <summary>The votes for one member in one campaign.</summary>
internal sealed class Ballot
{
    private readonly List<byte> _granted = [];
    private readonly List<byte> _refused = [];

    public void Clear()
    {
        _granted.Clear();
        _refused.Clear();
    }

    /// <summary>Counts a vote. A member that has answered does not count again.</summary>
    public void Add(byte voter, bool isGranted)
    {
        if (!HasAnswerOf(voter))
            (isGranted ? _granted : _refused).Add(voter);
    }

    /// <summary>Lets the next answer of a member count, if it has refused.</summary>
    public void ForgetRefusalOf(byte voter) => _refused.Remove(voter);

    public bool HasAnswerOf(byte voter) => _granted.Contains(voter) || _refused.Contains(voter);

    public bool HasAnswersOfQuorum(Membership members) =>
        Majority.Of(members, this, static (ballot, voter) => ballot.HasAnswerOf(voter) ? 1 : 0) == 1;

    public bool IsWon(Membership members) => IsQuorum(members, _granted);

    /// <summary>Whether a quorum is impossible, as too many members have refused.</summary>
    public bool IsLost(Membership members) =>
        Majority.Of(members, _refused, static (refused, voter) => refused.Contains(voter) ? 0 : 1) == 0;

    public Ballot Clone()
    {
        var clone = new Ballot();
        clone._granted.AddRange(_granted);
        clone._refused.AddRange(_refused);
        return clone;
    }

    public void AddTo(ref StateHash hash)
    {
        hash.Add(Bits(_granted));
        hash.Add(Bits(_refused));
    }

    private static bool IsQuorum(Membership members, List<byte> voters) =>
        Majority.Of(members, voters, static (voters, voter) => voters.Contains(voter) ? 1 : 0) == 1;

    private static long Bits(List<byte> voters)
    {
        long bits = 0;
        foreach (byte voter in voters)
            bits |= 1L << voter;
        return bits;
    }
}
