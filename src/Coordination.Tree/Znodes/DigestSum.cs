using System.Runtime.CompilerServices;
using Coordination.Tree.Security;

namespace Coordination.Tree.Znodes;

/// <summary>The sum of the digests of all znodes.</summary>
/// <remarks>
/// Thousands of writes pass before somebody asks for the sum. Until then it leaves out the data of some znodes that
/// are set often, so that it is not hashed at each write. Other data is hashed at once, while the processor has it in
/// its cache.
/// </remarks>
/// <param name="slots">The znodes. Each change comes there first.</param>
/// <param name="acls">The ACLs of the znodes.</param>
internal sealed class DigestSum(ZnodeSlots slots, AclTable acls)
{
    private const int LeastPlaces = 1 << 6;
    private const int MostPlaces = 1 << 12;

    /// <summary>
    /// The longest data that is left out, in bytes. With this limit the sum is complete in about a millisecond.
    /// </summary>
    private const int LongestData = 1 << 10;

    /// <summary>
    /// A set takes the place of another znode only if its zxid is a multiple of this. Otherwise two znodes displace
    /// each other at every set, which takes 5 % of the time for 1,000 hot znodes.
    /// </summary>
    private const int SetsPerDisplacement = 31;

    private readonly ZnodeDigest _digest = new(acls);

    // The slots whose data is left out, each plus 1: 0 is a free place. A slot has only one possible place.
    private int[] _leftOut = new int[LeastPlaces];

    private UInt128 _sum;

    /// <summary>The complete sum.</summary>
    public UInt128 Value
    {
        get
        {
            CompleteAll();
            return _sum;
        }
    }

    /// <summary>Adds a new znode.</summary>
    public void Add(Znode znode)
    {
        _sum += _digest.Of(znode);
        if (slots.Length <= _leftOut.Length || _leftOut.Length == MostPlaces)
            return;

        CompleteAll();
        _leftOut = new int[2 * _leftOut.Length];
    }

    /// <summary>Removes a znode, which is still in its slot.</summary>
    public void Remove(int slot, Znode znode)
    {
        ref int place = ref PlaceOf(slot);
        if (place == slot + 1)
            Complete(ref place);
        _sum -= _digest.Of(znode);
    }

    /// <summary>Replaces the record of a znode. The new one is already in the slot.</summary>
    public void Replace(int slot, Znode before, Znode after)
    {
        if (!before.HasRecordOf(after))
        {
            BeforeDataSet(slot, before, after.Mzxid);
            OnDataSet(slot, after);
        }

        _sum += _digest.DifferenceBesidesData(before, after);
    }

    /// <summary>Changes the counters of children in the extension of a znode.</summary>
    public void CountChildren(Znode znode, int created, long zxid)
    {
        _sum -= ZnodeDigest.ChildrenOf(znode);
        znode.Extended.CountChildren(created, zxid);
        _sum += ZnodeDigest.ChildrenOf(znode);
    }

    /// <summary>
    /// Takes the data of a znode out of the sum, before the set with this zxid. Call <see cref="OnDataSet"/> after it.
    /// </summary>
    public void BeforeDataSet(int slot, Znode before, long zxid)
    {
        if (PlaceOf(slot) != slot + 1)
            TakeOut(slot, before, zxid);
    }

    /// <summary>Notes that the slot has the new data.</summary>
    public void OnDataSet(int slot, Znode after)
    {
        ref int place = ref PlaceOf(slot);
        if (place != slot + 1)
            AddData(after);
        else if (after.DataLength > LongestData)
            Complete(ref place);
    }

    [MethodImpl(MethodImplOptions.NoInlining)] // Its locals would have to be cleared for each set.
    private void TakeOut(int slot, Znode before, long zxid)
    {
        _sum -= ZnodeDigest.DataOf(before);
        ref int place = ref PlaceOf(slot);
        if (zxid - before.Mzxid >= RecordSegments.LongLifeZxids || (place != 0 && zxid % SetsPerDisplacement != 0))
            return;
        Complete(ref place);
        place = slot + 1;
    }

    [MethodImpl(MethodImplOptions.NoInlining)] // As above.
    private void AddData(Znode znode) => _sum += ZnodeDigest.DataOf(znode);

    private void CompleteAll()
    {
        foreach (ref int place in _leftOut.AsSpan())
            Complete(ref place);
    }

    /// <summary>Adds the data that is left out, and frees the place.</summary>
    private void Complete(ref int place)
    {
        if (place == 0)
            return;
        AddData(slots[place - 1]);
        place = 0;
    }

    private ref int PlaceOf(int slot) => ref _leftOut[slot & (_leftOut.Length - 1)];
}
