using Coordination.Crush;

namespace Coordination.Samples.Crush;

/// <summary>Reads and writes map files, as text or encoded.</summary>
internal static class MapFile
{
    public static CrushMap Read(string path)
    {
        byte[] bytes = File.ReadAllBytes(path);
        return CrushBinary.IsEncoded(bytes) ? CrushBinary.Decode(bytes)
            : CrushText.Compile(TextOf(bytes));
    }

    /// <summary>Decodes a text file. Shells of Windows write UTF-16, or a byte order mark.</summary>
    public static string TextOf(byte[] bytes)
    {
        using var reader = new StreamReader(new MemoryStream(bytes));
        return reader.ReadToEnd();
    }

    public static void Write(CrushMap map, Arguments arguments)
    {
        CephRelease release = TakeRelease(arguments);
        string path = arguments.TakeOption("-o") ?? throw new UsageException("-o is missing");
        arguments.ExpectEnd();
        File.WriteAllBytes(path, CrushBinary.Encode(map, release));
    }

    public static void WriteText(CrushMap map, Arguments arguments, TextWriter output)
    {
        string text = CrushText.Decompile(map, TakeRelease(arguments));
        string? path = arguments.TakeOption("-o");
        arguments.ExpectEnd();
        if (path is null)
            output.Write(text);
        else
            File.WriteAllText(path, text);
    }

    public static CephRelease TakeRelease(Arguments arguments) => arguments.TakeInt("--compat", 20) switch
    {
        16 => CephRelease.Pacific,
        20 => CephRelease.Tentacle,
        var other => throw new UsageException($"--compat {other}: 16 or 20"),
    };
}
