using Coordination.Transports;

namespace Coordination.Ensemble.Connections;

/// <summary>
/// Hands the items in a connection's outbox to its sink. One posted item at a time does that. After a bounded number of
/// items it posts itself again.
/// </summary>
internal sealed partial class Delivery(EnsembleConnection connection, IConnectionSink sink)
{
    /// <summary>
    /// The most items that one posted item hands over, so that one busy connection does not keep a thread from the
    /// others.
    /// </summary>
    private const int Batch = 256;

    private readonly IPacedSink? _paced = sink as IPacedSink;
    private volatile bool _isSilent;
    private SessionId _session;

    private ServingState State => connection.State;

    public bool TakesAtOnce => sink.TakesAtOnce;

    public bool HasUnread => sink.HasUnread;

    /// <inheritdoc cref="IPacedSink.MostWaitingBytes" />
    public int MostWaitingBytes { get; } = (sink as IPacedSink)?.MostWaitingBytes ?? EnsembleLimits.UndeliveredBytes;

    /// <inheritdoc cref="IPacedSink.MostAnswerBytes" />
    public int MostAnswerBytes => _paced?.MostAnswerBytes ?? EnsembleLimits.UndeliveredBytes;

    /// <summary>Tells the sink nothing more, except what is being told now.</summary>
    public void Silence() => _isSilent = true;

    /// <summary>
    /// Delivers, unless another thread does. No other thread delivers until this one has emptied the outbox, posted
    /// itself again, or paused.
    /// </summary>
    public void Run()
    {
        int left = Batch;
        var delivered = default(Delivered);
        bool isMine = false;
        while (true)
        {
            Span<OutboundItem> batch = Take(left, delivered, ref isMine);
            if (batch.IsEmpty)
                break;
            delivered = Deliver(batch);
            left -= delivered.Items;
            batch[..delivered.Items].Clear(); // So that the outbox keeps nothing alive that was delivered.
            if (!_isSilent)
                sink.OnBatchEnd();
            if (delivered.Items == batch.Length)
                continue;
            if (!MayGoOn(batch.Length - delivered.Items, delivered))
                return;
            (delivered, isMine) = (default, false);
        }

        if (left == 0)
            Post();
    }

    /// <summary>
    /// Lets another thread deliver. A client in this process continues its callers on the thread pool anyway, and pumps
    /// its connection if the pool is full.
    /// </summary>
    public void Post() => (_paced is null ? State.Scheduler : State.Deliveries).Post(connection);

    private Span<OutboundItem> Take(int most, in Delivered delivered, ref bool isMine)
    {
        Span<OutboundItem> batch;
        EnsembleConnection? woken;
        long? cutOffAt = null;
        lock (State.Gate)
        {
            if (!isMine && connection.Outbox.IsDelivering)
                return default;
            isMine = connection.Outbox.IsDelivering = true;
            connection.Outbox.IsPaused = false;
            Account(delivered);
            if (connection.IsOverrun && connection.Phase != ConnectionPhase.Closed)
            {
                cutOffAt = connection.Outbox.EventBytes + connection.Outbox.AnswerBytes;
                connection.Close(CloseReason.Disconnected);
            }

            batch = connection.Outbox.TakeBatch(most);
            if (batch.IsEmpty)
            {
                connection.Outbox.IsDelivering = false;
                connection.Outbox.IsScheduled = most == 0;
            }

            woken = State.TakeWoken();
        }

        State.Wake(woken);
        if (cutOffAt is { } bytes)
            _paced?.OnCutOff((int)Math.Min(bytes, MostWaitingBytes));
        return batch;
    }

    /// <summary>
    /// The sink had no room for the end of a batch. False if the sink will resume the delivery, or has done so.
    /// </summary>
    private bool MayGoOn(int left, in Delivered delivered)
    {
        EnsembleConnection? woken;
        lock (State.Gate)
        {
            Account(delivered);
            connection.Outbox.PutBack(left);
            connection.Outbox.IsDelivering = false;
            connection.Outbox.IsPaused = true; // Before the sink is asked: from then on it may resume.
            woken = State.TakeWoken();
        }

        State.Wake(woken);
        return !_paced!.WillResume() && connection.TryEndPause(); // Not null: no other sink is ever full.
    }

    private void Account(in Delivered delivered)
    {
        connection.Outbox.Account(delivered);
        connection.Requests.OnDelivered(delivered.Answers);
    }

    private Delivered Deliver(ReadOnlySpan<OutboundItem> batch)
    {
        var delivered = default(Delivered);
        while (!batch.IsEmpty && (_isSilent || _paced is not { IsFull: true }))
        {
            if (batch[0].Body is CloseReason why)
            {
                State.Forget(connection);
                Log.ConnectionClosed(State.Logger, _session.Value, why);
            }

            int told = _isSilent ? 1 : Tell(batch);
            foreach (ref readonly OutboundItem item in batch[..told])
                delivered = delivered.With(item);
            batch = batch[told..];
        }

        return delivered;
    }

    // Tells the first item, and perhaps more. Returns their number.
    private int Tell(ReadOnlySpan<OutboundItem> items)
    {
        ref readonly OutboundItem item = ref items[0];
        try
        {
            switch (item.Body)
            {
                case WatchEvent change:
                    sink.OnEvent(change);
                    break;
                case ConnectResponse answer:
                    _session = answer.Session;
                    Log.SessionOpened(State.Logger, answer.Session.Value, answer.TimeoutMs);
                    sink.OnConnected(answer);
                    break;
                case CloseReason why:
                    sink.OnClosed(why);
                    break;
                case Receipt:
                    sink.OnReceipt(item.Xid);
                    break;
                case var _ when _paced is not null:
                    return _paced.OnAnswers(items);
                default:
                    sink.OnAnswer(item.Xid, item.Answer);
                    break;
            }
        }
        catch (Exception error)
        {
            // The top of the loop that owns the sink: a client that fails loses only its own connection.
            _paced?.OnCutOff(bytes: 0); // It may hold half a frame, and hears nothing of the end below.
            Log.SinkFailed(State.Logger, error, _session.Value);
            connection.Dispose();
        }

        return 1;
    }
}
