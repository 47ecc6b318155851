using System.Diagnostics;
using Coordination.Samples.Crush;
using Coordination.Tests.Crush.Goldens;

namespace Coordination.Tests.Samples;

/// <summary>The command line of <c>samples/Crush</c>: help, mistakes and an output that fails.</summary>
public sealed class CrushToolTests : IDisposable
{
    private const string Map = """
        device 0 osd.0
        type 0 osd
        type 1 root
        root all { id -1 alg straw2 hash 0 item osd.0 weight 1.5 }

        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("coordination-crush-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void Each_command_has_the_help()
    {
        string help = Golden.Run("", "--help");

        Assert.Contains("--add-item", help, StringComparison.Ordinal);
        Assert.Equal(help, Golden.Run("", "edit", "--help"));
    }

    [Fact]
    public void A_wrong_flag_writes_no_file()
    {
        string target = Path.Combine(_folder.FullName, "kept.txt");

        int code = Golden.TryRun("", "decompile", Write(Map), "-o", target, "--bogus").Code;

        Assert.Equal((CrushTool.Failed, false), (code, File.Exists(target)));
    }

    [Theory]
    [InlineData("1.5", "1,5", "unexpected character U+002C ','")]
    [InlineData("}", "}\ndevice 1 osd.1", "a device must come before all buckets")]
    public void A_mistake_in_a_text_is_named(string right, string wrong, string message)
    {
        string errors = Golden.TryRun("", "tree", Write(Map.Replace(right, wrong, StringComparison.Ordinal))).Errors;

        Assert.Contains(message, errors, StringComparison.Ordinal);
    }

    [Fact]
    public void An_output_that_fails_at_the_end_is_a_failure()
    {
        using var errors = new StringWriter();
        using var output = new FullOutput();

        int code = CrushTool.Run(["tree", Write(Map)], TextReader.Null, output, errors);

        Assert.Equal((CrushTool.Failed, "crush: No space."), (code, errors.ToString().TrimEnd()));
    }

    [Fact]
    public async Task A_long_test_ends_when_nobody_reads_it_any_more()
    {
        if (OperatingSystem.IsWindows())
            throw TestPlatform.Needs("Linux or macOS");
        const string Rule = "rule any { id 0 type replicated step take all step choose firstn 0 type osd step emit }";
        string map = Write(Map + Rule);
        using Process tool = SampleRun.Start(
            "Crush", "test", "--map", map, "--rule", "0", "--num-rep", "1", "--min-x", "0", "--max-x", "10000000");
        Assert.NotNull(await tool.StandardOutput.ReadLineAsync());

        tool.StandardOutput.Close();
        await tool.WaitForExitAsync();

        Assert.Equal(CrushTool.Failed, tool.ExitCode);
    }

    private string Write(string text)
    {
        string path = Path.Combine(_folder.FullName, "map.txt");
        File.WriteAllText(path, text);
        return path;
    }

    private sealed class FullOutput : StringWriter
    {
        public override void Flush() => throw new IOException("No space.");
    }
}
