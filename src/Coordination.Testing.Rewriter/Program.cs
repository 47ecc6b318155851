namespace Coordination.Testing.Rewriter;

/// <summary>
/// Rewrites assemblies in the output folder of a test: <c>FOLDER NAME…</c>. MSBuild reads the errors from the output.
/// </summary>
internal static class Program
{
    public static int Main(string[] args)
    {
        if (args.Length == 0)
            return Fail("Name a folder, and the assemblies in it.");
        try
        {
            using var rewriter = new AssemblyRewriter(args[0]) { Names = args[1..] };
            foreach (string name in rewriter.Names.Distinct(StringComparer.OrdinalIgnoreCase))
                Console.WriteLine($"{name}: {rewriter.Rewrite(name)} calls are simulated.");
            return 0;
        }
        catch (Exception error) when (
            error is RewritingException or IOException or UnauthorizedAccessException or BadImageFormatException)
        {
            return Fail(error.Message);
        }
    }

    // In the form that MSBuild shows as an error of the build.
    private static int Fail(string message)
    {
        Console.WriteLine($"SimulateUserCode : error COORD100: {message}");
        return 1;
    }
}
