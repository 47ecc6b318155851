using System.Buffers;
using System.Text;
using Coordination.Ensemble.Connections;
using Coordination.Requests;
using Coordination.Tree;
using Coordination.Tree.Commands;
using Coordination.Tree.Znodes;

namespace Coordination.Ensemble.Requests;

/// <summary>Tells an <see cref="ILookAhead"/> of the tree the paths of requests that are about to be done.</summary>
/// <remarks>Only reads and sets count. Looking ahead made creations a tenth slower, and deletions no faster.</remarks>
internal static class ComingRequests
{
    /// <summary>Looking ahead for fewer requests gains nothing.</summary>
    public const int Fewest = 4;

    /// <summary>Whether the tree wants to look ahead. Outside of the gate it is only a hint.</summary>
    public static bool AreWanted(ServingState state) => state.Tree.ChooseLookAhead() is not null;

    /// <summary>Tells the paths of commands. For the tree of an ensemble, call it inside the gate.</summary>
    public static void Tell(ZnodeTree tree, ReadOnlySpan<LoggedCommand> commands)
    {
        if (commands.Length < Fewest || tree.ChooseLookAhead() is not { } ahead)
            return;

        foreach (ref readonly LoggedCommand logged in commands)
        {
            if (logged.Command.Body is SetDataRequest set)
                ahead.Add(set.Path.Value);
            else if (logged.Command.Body is ReusedSet reused)
                ahead.Add(reused.Path);
        }

        ahead.Fetch();
    }

    /// <summary>Tells paths that stand in received bytes, and may be invalid. Called outside of the gate.</summary>
    public static void Tell(ServingState state, ReadOnlySpan<byte> received, ReadOnlySpan<Range> paths)
    {
        if (paths.Length < Fewest)
            return;

        Span<char> text = stackalloc char[IPlainGets.LongestPath];
        lock (state.Gate)
        {
            // After a failure the tree may be half changed.
            if (state.Failure is not null || state.Tree.ChooseLookAhead() is not { } ahead)
                return;

            foreach (Range path in paths)
            {
                if (Ascii.ToUtf16(received[path], text, out int length) == OperationStatus.Done)
                    ahead.Add(text[..length]);
            }

            ahead.Fetch();
        }
    }
}
