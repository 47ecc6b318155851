using System.Collections;

namespace Coordination.Ensemble.Internal;

/// <summary>
/// A set whose members remember their places in it. Adding and removing take constant time and no hashing, for 8 bytes
/// a member. A member can be in one such set at a time.
/// </summary>
internal sealed class IndexedSet<T> : IReadOnlyList<T>
    where T : class, IIndexed
{
    private readonly List<T> _members = [];

    public int Count => _members.Count;

    public T this[int index] => _members[index];

    public void Add(T member)
    {
        _members.Add(member);
        member.Index = _members.Count - 1;
    }

    /// <summary>Removes a member, and moves the last one to its place; false if it is in no set.</summary>
    public bool Remove(T member)
    {
        if (member.Index < 0)
            return false;
        T last = _members[^1];
        _members[member.Index] = last;
        last.Index = member.Index;
        _members.RemoveAt(_members.Count - 1);
        member.Index = -1;
        return true;
    }

    /// <summary>Moves a member to the end of a set; false if it is in no set. It stays if the heap is full.</summary>
    public bool TryMove(T member, IndexedSet<T> to)
    {
        to._members.EnsureCapacity(to.Count + 1);
        if (!Remove(member))
            return false;
        to.Add(member);
        return true;
    }

    public IEnumerator<T> GetEnumerator() => _members.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
