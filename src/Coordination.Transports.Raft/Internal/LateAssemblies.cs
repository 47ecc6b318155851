using System.Reflection;
using System.Runtime.CompilerServices;

namespace Coordination.Transports.Raft.Internal;

/// <summary>
/// The assemblies of .NET that a replica first needs long after its start: for its first write, snapshot or trimming.
/// The runtime loads each at its first use, and needs a free file handle then. Without one, ordinary code throws, and
/// that would end the replica.
/// </summary>
internal static class LateAssemblies
{
    private static readonly string[] Names =
        ["System.Text.Encoding.Extensions", "System.Numerics.Vectors", "System.IO.FileSystem.DriveInfo"];

    /// <summary>Loads them now. Native code has none.</summary>
    public static void Load()
    {
        if (!RuntimeFeature.IsDynamicCodeCompiled)
            return;
        foreach (string name in Names)
        {
            try
            {
                Assembly.Load(name);
            }
            catch (FileNotFoundException)
            {
                // A trimmed application lacks the assemblies that it does not need.
            }
        }
    }
}
