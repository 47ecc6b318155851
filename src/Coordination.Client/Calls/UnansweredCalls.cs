using Coordination.Internal;

namespace Coordination.Calls;

/// <summary>
/// The client's calls that were sent and are not answered, by their xid. They stand in a ring, since xids rise by one
/// and answers come in order. It counts the calls and their bytes, and knows up to which xid every answer has arrived.
/// </summary>
internal sealed class UnansweredCalls
{
    private const int LeastSlots = 64;

    private Call?[] _slots = new Call?[LeastSlots];

    /// <summary>Oldest xid that may be unanswered; equal to <see cref="_next"/> when nothing is.</summary>
    private int _oldest = 1;
    private int _next = 1;

    public int Count { get; private set; }

    public long Bytes { get; private set; }

    /// <summary>The xid that the next request gets.</summary>
    public int NextXid => _next;

    /// <summary>Every answer up to this xid has arrived.</summary>
    public int AckedXid => Xids.Before(_oldest);

    /// <summary>Takes the next xid for a request that is answered already.</summary>
    public void Skip()
    {
        bool isEmpty = _oldest == _next;
        _next = Xids.After(_next);
        if (isEmpty)
            _oldest = _next;
    }

    /// <summary>Goes on after the last xid that was used in a session. Unanswered reads get new xids.</summary>
    /// <exception cref="InvalidOperationException">A write is unanswered: it could be done twice.</exception>
    public void ContinueAfter(int xid)
    {
        Call[] reads = ToArray();
        if (Array.Exists(reads, static call => !call.IsRead))
            throw new InvalidOperationException("An unanswered write cannot get another xid.");
        foreach (Call read in reads)
            Take(read.Xid);
        _oldest = _next = Xids.After(xid);
        foreach (Call read in reads)
            Add(read);
    }

    public void Add(Call call)
    {
        if (Xids.Distance(_oldest, _next) >= _slots.Length - 1)
            Grow();
        call.Xid = _next;
        SlotOf(_next) = call;
        _next = Xids.After(_next);
        Count++;
        Bytes += call.Bytes;
    }

    /// <summary>Returns the unanswered call with an xid; null if there is none.</summary>
    public Call? Find(int xid) => SlotOf(xid) is { } call && call.Xid == xid ? call : null;

    /// <summary>Takes out the call that an answer belongs to; null if there is none.</summary>
    public Call? Take(int xid)
    {
        if (Find(xid) is not { } call)
            return null;
        SlotOf(xid) = null;
        Count--;
        Bytes -= call.Bytes;
        while (_oldest != _next && SlotOf(_oldest) is null)
            _oldest = Xids.After(_oldest);
        return call;
    }

    /// <summary>All calls in the order of their xids.</summary>
    public Call[] ToArray()
    {
        var calls = new Call[Count];
        int index = 0;
        for (int xid = _oldest; xid != _next; xid = Xids.After(xid))
        {
            if (SlotOf(xid) is { } call)
                calls[index++] = call;
        }

        return calls;
    }

    private ref Call? SlotOf(int xid) => ref _slots[xid & (_slots.Length - 1)];

    private void Grow()
    {
        Call[] calls = ToArray();
        _slots = new Call?[_slots.Length * 2];
        foreach (Call call in calls)
            SlotOf(call.Xid) = call;
    }
}
