using Coordination.Diagnostics;
using Coordination.Ensemble;
using Coordination.Raft.Members;
using Coordination.Requests;
using Coordination.Work;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Lets clients change the members by ZooKeeper's <c>reconfig</c>, and read them at <c>/zookeeper/config</c>. ZooKeeper
/// makes all requested changes at once. This class makes them one after the other: see <see cref="ReconfigPlan"/>.
/// </summary>
internal sealed class Reconfigurer(MemberCalls calls, Roster roster, CoordinationEnsemble ensemble, TimeProvider time)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(10);

    /// <summary>Starts to accept the requests of clients, if they are allowed.</summary>
    public void Serve(Standing standing, bool isAllowed)
    {
        standing.Upkeep = isAllowed ? Publish : KeepPublished;
        if (isAllowed)
            ensemble.ReconfigureBy(ChangeAsync);
    }

    // Changes by clients may have been allowed earlier. The members change in other ways too.
    private void KeepPublished()
    {
        if (!ensemble.Config.IsEmpty)
            Publish();
    }

    /// <summary>
    /// Writes the members to <c>/zookeeper/config</c>, unless it has them already. The leader calls this with every
    /// tick.
    /// </summary>
    private void Publish()
    {
        if (roster.Settled is { IsJoint: false } members)
            ensemble.Publish(ConfigText.Write(members));
    }

    /// <summary>Carries out the request of a client.</summary>
    /// <returns>
    /// <see cref="ErrorCode.ConnectionLoss"/> if it is not done in time, or only in part: it may be done later, and can
    /// be asked for again. With <see cref="ErrorCode.BadArguments"/> also why, as the end of a sentence.
    /// </returns>
    private async ValueTask<(ErrorCode Code, string? Reason)> ChangeAsync(ReconfigRequest request, TimeSpan patience)
    {
        Membership members = roster.Settled;
        if (request.CurrentConfigId != -1 && request.CurrentConfigId != members.Version)
            return (ErrorCode.BadVersion, null);
        string? fault = ConfigText.Read(request, members, out List<Member> wanted)
            ?? ReconfigPlan.FindFault(members, wanted);
        if (fault is not null)
            return (ErrorCode.BadArguments, fault);
        if (wanted.Exists(member => member.Roles != MemberRoles.Leaving && !IsThere(members, member.Id)))
            return (ErrorCode.NewConfigNoQuorum, null);
        if (wanted.FindIndex(member => IsTaken(members, member)) is >= 0 and int taken)
        {
            string obstacle = MemberChange.DescribeTaken(wanted[taken].Id).TrimEnd('.');
            return (ErrorCode.BadArguments, $"the change cannot be made ({obstacle})");
        }

        using var late = new CancellationTokenSource(patience, time);
        try
        {
            foreach (Member[] step in ReconfigPlan.StepsOf(members, wanted, roster.Self.ReplicaId))
                await Task.WhenAll(step.Select(one => MakeAsync(one, patience, late.Token))).ConfigureAwait(false);
            while (!ensemble.Config.Span.SequenceEqual(ConfigText.Write(roster.Settled)))
                await time.DelayAsync(Pause, late.Token).ConfigureAwait(false);
            return (ErrorCode.Ok, null);
        }
        catch (Exception error)
            when (error is OperationCanceledException or IOException or InvalidOperationException)
        {
            // A refusal would say that nothing happens, but the leader may have a part in its log already.
            return (ErrorCode.ConnectionLoss, null);
        }
    }

    private async Task MakeAsync(Member member, TimeSpan patience, CancellationToken late)
    {
        long begun = time.GetTimestamp();
        try
        {
            await calls.ChangeAsync(member, late).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (patience <= LongWaits.Patience)
        {
            calls.Warn(member, patience); // The call has ended before its own warning. The client learns no reason.
            throw;
        }
        catch (InvalidOperationException error) when (error is not ObjectDisposedException)
        {
            calls.Warn(member, time.GetElapsedTime(begun), $"It has failed: {error.Message}");
            throw;
        }
    }

    // The change of such a member would fail, and the other changes of its step would go on.
    private bool IsTaken(Membership members, Member wanted) =>
        wanted.Roles != MemberRoles.Leaving && members.TryFind(wanted.Id, out Member present)
        && roster.ApplicantOf(wanted.Id) is var applicant && applicant != default && applicant != present.Incarnation;

    // The process of a new member must run before the member can be added.
    private bool IsThere(Membership members, byte id) =>
        members.TryFind(id, out _) || roster.ApplicantOf(id) != default;
}
