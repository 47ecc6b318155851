using System.Buffers;
using System.Text;
using Coordination.Ensemble.Requests;
using Coordination.Ensemble.Sessions;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Tree.Commands;

namespace Coordination.Ensemble.Connections;

/// <summary>
/// The short ways of the most frequent requests of a connection. Each gives the same answer as the way of all requests,
/// and leaves to that way whatever is unusual.
/// </summary>
internal readonly struct ShortWays(EnsembleConnection connection)
{
    private ServingState State => connection.State;

    /// <summary>
    /// Executes sets and creations in one exclusion, or hands them to a log that orders later. It stops at the first
    /// that needs more than that, which has to be executed or sent as any other request.
    /// </summary>
    /// <returns>How many were taken.</returns>
    public int ExecuteWrites<TWrites>(ref TWrites writes)
        where TWrites : struct, IPlainWrites
    {
        // The data of the writes is valid only until they are taken.
        if (State.Log is not IForgetfulLog log || !writes.IsNext())
            return 0;

        int taken = 0;
        EnsembleConnection? woken;
        lock (State.Gate)
        {
            using CommandClock.Held held = log.Clock.Hold();

            // After one watched write the next is likely watched too, and would be decoded and examined twice.
            if (State.OrdersAtOnce && !connection.WatchesOwnWrites && connection.AnswersAtOnce())
            {
                while (taken < IPlainWrites.MostAtOnce && writes.TryExecute())
                    taken++;
            }
            else if (!State.OrdersAtOnce && connection.TryHear())
            {
                while (taken < IPlainWrites.MostAtOnce && connection.Requests.TakesNext
                    && (TrySendSet(ref writes) || writes.TrySend()))
                    taken++;
            }

            woken = State.TakeWoken();
        }

        State.Wake(woken, connection);
        return taken;
    }

    /// <summary>
    /// Answers gets in one exclusion and without an object for each, up to the first that needs more than that. It has
    /// to be executed or sent as any other request.
    /// </summary>
    /// <returns>How many were answered.</returns>
    public int AnswerGets<TGets>(ref TGets gets)
        where TGets : struct, IPlainGets
    {
        if (!gets.TryPeek(out ReadOnlySpan<byte> path))
            return 0;

        int answered = 0;
        Span<char> text = stackalloc char[IPlainGets.LongestPath];
        lock (State.Gate)
        {
            if (!connection.AnswersAtOnce())
                return 0;

            State.Sessions.MarkHeard(connection.Session!); // Not null: it is open.
            while (TryGetData(path, text, out ReadOnlyMemory<byte> data, out Stat stat))
            {
                gets.Answer(State.Tree.LastZxid, data, stat);
                answered++;
                if (answered == CoordinationEnsemble.LargestBatch || !gets.TryPeek(out path))
                    break;
            }

            State.Counters.Reads += answered;
        }

        return answered;
    }

    /// <inheritdoc cref="IDirectGets.TryGet" />
    public bool TryGet(ZPath path, out Answer<GetDataResponse> answer)
    {
        answer = default;
        lock (State.Gate)
        {
            if (!connection.AnswersAtOnce() || !State.Rules.Allows(path))
                return false;

            ServedSession session = connection.Session!; // Not null: it is open.
            ErrorCode code =
                State.Tree.Read(session.Id, connection.Caller, new GetDataRequest(path), out GetDataResponse? found);
            if (code is not (ErrorCode.Ok or ErrorCode.NoNode))
                return false;

            if (!session.IsHeard)
                State.Sessions.MarkHeard(session);
            State.Counters.Reads++;
            answer = new Answer<GetDataResponse>(State.Tree.LastZxid, code, found);
            return true;
        }
    }

    // Like IPlainWrites.TrySend, without a string for the path. False if the set might be refused, or is done already.
    private bool TrySendSet<TWrites>(ref TWrites writes)
        where TWrites : struct, IPlainWrites
    {
        ReusedSet set = State.Bodies.ReceivedSet;
        if (!writes.TryPeekSet(out PlainSet next) || !connection.IsIdentified || connection.IsReadOnly
            || State.Log.IsBusy || !State.Rules.AllowsAnySet(next.Path.Length, next.Data.Length)
            || !set.TrySetPath(next.Path) || RequestRouter.TryFindAnswer(connection, next.Header.Xid, out _))
            return false;

        writes.TakeSet();
        (set.Data, set.Version) = (next.Data, next.Version);
        connection.Requests.SendToLog(next.Header, set);
        set.Data = default;
        return true;
    }

    // False if it is not certain that the tree has the data, and that the client may have it.
    private bool TryGetData(
        ReadOnlySpan<byte> path, Span<char> text, out ReadOnlyMemory<byte> data, out Stat stat)
    {
        data = default;
        stat = default;
        return path is [(byte)'/', ..] && path.Length <= text.Length && State.Rules.AllowsAny(path.Length)
            && Ascii.ToUtf16(path, text, out int length) == OperationStatus.Done
            && State.Tree.TryGetData(connection.Caller, text[..length], out data, out stat)
            && data.Length <= IPlainGets.LongestData;
    }
}
