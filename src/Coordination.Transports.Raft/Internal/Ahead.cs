using System.Diagnostics.CodeAnalysis;
using Coordination.Work;

namespace Coordination.Transports.Raft.Internal;

/// <summary>
/// Work that another thread begins if one is free. If none has begun when the result is needed, the caller does the
/// work. So it always ends, even with a single thread.
/// </summary>
internal sealed class Ahead<
    [DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicParameterlessConstructor)] T> : IThreadPoolWorkItem
{
    // An exception of the work is thrown to every caller.
    private readonly Lazy<T> _work;

    /// <param name="background">The scheduler that begins the work; null to do it when the result is needed.</param>
    /// <param name="work">The work, which is done once.</param>
    public Ahead(IWorkScheduler? background, Func<T> work)
    {
        _work = new Lazy<T>(work);
        background?.PostApart(this);
    }

    /// <summary>The result of the work. The caller waits for it, or does the work itself.</summary>
    public T Result => _work.Value;

    /// <summary>Gets <see cref="Result"/>. Returns false if the work has thrown an exception.</summary>
    public bool TryGet([MaybeNullWhen(false)] out T result)
    {
        try
        {
            result = _work.Value;
            return true;
        }
        catch (Exception)
        {
            result = default; // Result throws it again.
            return false;
        }
    }

    void IThreadPoolWorkItem.Execute() => TryGet(out _);
}
