using System.Text.Json;

namespace Coordination.Samples.Crush;

/// <summary>Runs the command, and turns its errors into exit codes.</summary>
internal static class CrushTool
{
    public const int Done = 0, Failed = 1, NotSupported = 64;

    public static int Run(ReadOnlySpan<string> words, TextReader input, TextWriter output, TextWriter errors)
    {
        string command = words is [.., "--help"] ? "--help" : words.IsEmpty ? "" : words[0];
        try
        {
            bool isKnown = TryRun(command, new Arguments(words.IsEmpty ? words : words[1..]), input, output, errors);
            output.Flush();
            if (isKnown)
                return Done;
        }
        catch (Exception problem) when (problem is UsageException or InvalidOperationException or FormatException
            or ArgumentException or IOException or UnauthorizedAccessException or JsonException
            or KeyNotFoundException)
        {
            TryFlush(output); // The answers before a wrong line of the input.
            errors.WriteLine($"crush: {problem.Message}");
            return Failed;
        }
        errors.WriteLine(Help.Text);
        return NotSupported;
    }

    private static void TryFlush(TextWriter output)
    {
        try
        {
            output.Flush();
        }
        catch (IOException)
        {
            // The output is full or closed, and the tool fails in any case.
        }
    }

    private static bool TryRun(
        string command, Arguments arguments, TextReader input, TextWriter output, TextWriter errors)
    {
        switch (command)
        {
            case "test":
                TestCommand.Run(arguments, output, errors);
                return true;
            case "compile":
                MapFile.Write(MapFile.Read(arguments.Next("IN.txt")), arguments);
                return true;
            case "decompile":
                MapFile.WriteText(MapFile.Read(arguments.Next("IN")), arguments, output);
                return true;
            case "build":
                BuildCommand.Run(arguments);
                return true;
            case "edit":
                EditCommand.Run(arguments);
                return true;
            case "compare":
                CompareCommand.Run(arguments, output, errors);
                return true;
            case "tree":
                string file = arguments.Next("FILE");
                arguments.ExpectEnd();
                TreePicture.Write(MapFile.Read(file), output);
                return true;
            case "dump":
                DumpCommand.Run(arguments, output);
                return true;
            case "check":
                CheckCommand.Run(arguments);
                return true;
            case "osdmap":
                OsdMapCommand.Run(arguments, input, output);
                return true;
            case "prim":
                PrimCommand.Run(input, output);
                return true;
            case "bench":
                BenchCommand.Run(arguments, output);
                return true;
            case "--help":
                output.WriteLine(Help.Text);
                return true;
            default:
                return false;
        }
    }
}
