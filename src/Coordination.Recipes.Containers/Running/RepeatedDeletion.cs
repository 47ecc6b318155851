using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;

namespace Coordination.Recipes.Containers.Running;

/// <summary>
/// The deletion of a znode that others may write again. An attempt without an answer may have deleted it. So later
/// attempts delete it only if it is unchanged. Its zxid tells that: a new znode may have the same version.
/// </summary>
internal sealed class RepeatedDeletion
{
    private Zxid? _last;
    private Zxid? _required;

    /// <summary>Repeats an attempt until it has an answer. It must ask <see cref="TryBegin"/> before it deletes.
    /// </summary>
    public static ValueTask<bool> RunAsync(
        ICoordinationClient client, Func<RepeatedDeletion, ValueTask<bool>> attempt,
        CancellationToken cancellationToken)
    {
        var deletion = new RepeatedDeletion();
        return RepeatedCall.WriteAsync(client, _ => AttemptAsync(), PassingRefusal.Is, cancellationToken);

        ValueTask<bool> AttemptAsync()
        {
            deletion._required = deletion._last;
            return attempt(deletion);
        }
    }

    /// <summary>Returns false if the znode was written since an earlier attempt, and has to stay.</summary>
    /// <param name="present">The result of a linearizable read.</param>
    public bool TryBegin(in Stat present)
    {
        if (_required is { } required && present.Mzxid != required)
            return false;
        _last = present.Mzxid;
        return true;
    }
}
