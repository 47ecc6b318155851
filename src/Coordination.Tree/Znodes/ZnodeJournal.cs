namespace Coordination.Tree.Znodes;

/// <summary>
/// The steps of a <see cref="ZnodeStore"/> since the beginning of a multi, with the data to undo them.
/// </summary>
internal sealed class ZnodeJournal
{
    // Before is null if the znode was added. Otherwise it is the record that was removed or replaced.
    private readonly List<(int Slot, Znode? Before)> _steps = [];

    private const int WasUnlinked = -1;

    public void Linked(int slot) => _steps.Add((slot, null));

    public void Unlinked(Znode before) => _steps.Add((WasUnlinked, before));

    public void Replaced(int slot, Znode before) => _steps.Add((slot, before));

    public void Clear() => _steps.Clear();

    /// <summary>
    /// Undoes all steps in reverse order. The slot that was freed last is reused first (<see cref="ZnodeSlots.Free"/>),
    /// so every znode returns to its own slot.
    /// </summary>
    public void TakeBack(ZnodeStore store)
    {
        for (int i = _steps.Count - 1; i >= 0; i--)
        {
            (int slot, Znode? before) = _steps[i];
            if (before is not { } znode)
                store.Unlink(slot);
            else if (slot == WasUnlinked)
                store.Link(znode);
            else
                store.Replace(slot, znode);
        }
    }
}
