using System.Buffers;
using System.Text;
using Coordination.Ensemble.Connections;
using Coordination.Requests;
using Coordination.Tree;
using Coordination.Tree.Znodes;

namespace Coordination.Ensemble.Requests;

/// <summary>Tells the <see cref="LookAhead"/> of the tree the paths of requests that are about to be done.</summary>
/// <remarks>Only reads and sets count. Looking ahead made creations a tenth slower, and deletions no faster.</remarks>
internal static class ComingRequests
{
    /// <summary>Looking ahead for fewer requests gains nothing.</summary>
    public const int Fewest = 4;

    /// <summary>Whether the tree wants to look ahead. Outside of the gate it is only a hint.</summary>
    public static bool AreWanted(ServingState state) => state.Tree.LookAhead.IsWorthwhile;

    /// <summary>Tells the paths of commands. For the tree of an ensemble, call it inside the gate.</summary>
    public static void Tell(ZnodeTree tree, ReadOnlySpan<LoggedCommand> commands)
    {
        if (commands.Length < Fewest)
            return;

        bool isCached = !tree.LookAhead.IsWorthwhile;
        foreach (ref readonly LoggedCommand logged in commands)
        {
            if (logged.Command.Body is not SetDataRequest set)
                continue;
            if (isCached)
                tree.CachedLookAhead.Add(set.Path);
            else
                tree.LookAhead.Add(set.Path.Value);
        }

        tree.CachedLookAhead.Fetch();
        tree.LookAhead.Fetch();
    }

    /// <summary>Tells paths that stand in received bytes, and may be invalid. Called outside of the gate.</summary>
    public static void Tell(ServingState state, ReadOnlySpan<byte> received, ReadOnlySpan<Range> paths)
    {
        if (paths.Length < Fewest)
            return;

        Span<char> text = stackalloc char[IPlainGets.LongestPath];
        lock (state.Gate)
        {
            if (state.Failure is not null) // The tree may be half changed.
                return;

            LookAhead ahead = state.Tree.LookAhead;
            foreach (Range path in paths)
            {
                if (Ascii.ToUtf16(received[path], text, out int length) == OperationStatus.Done)
                    ahead.Add(text[..length]);
            }

            ahead.Fetch();
        }
    }
}
