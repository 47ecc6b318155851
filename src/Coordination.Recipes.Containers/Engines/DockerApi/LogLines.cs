using System.Buffers;
using System.Text;

namespace Coordination.Recipes.Containers.Engines.DockerApi;

/// <summary>Splits the output of a container into lines. The two streams come in pieces of any length.</summary>
internal sealed class LogLines
{
    /// <summary>A line that is longer, in bytes, comes in parts.</summary>
    public const int LongestPart = 1 << 16;

    private readonly ArrayBufferWriter<byte> _output = new();
    private readonly ArrayBufferWriter<byte> _errors = new();

    /// <summary>Adds a piece; returns the lines that end with it.</summary>
    public List<ContainerLogLine> Add(ReadOnlySpan<byte> piece, bool isError)
    {
        ArrayBufferWriter<byte> begun = isError ? _errors : _output;
        List<ContainerLogLine> lines = [];
        for (int end = piece.IndexOf((byte)'\n'); end >= 0; end = piece.IndexOf((byte)'\n'))
        {
            begun.Write(piece[..end]);
            lines.Add(Finish(begun, isError));
            piece = piece[(end + 1)..];
        }

        begun.Write(piece);
        if (begun.WrittenCount > LongestPart)
            lines.Add(TakePart(begun, isError));
        return lines;
    }

    /// <summary>Returns what was written without an end of the line.</summary>
    public List<ContainerLogLine> End()
    {
        List<ContainerLogLine> lines = [];
        if (_output.WrittenCount > 0)
            lines.Add(Finish(_output, isError: false));
        if (_errors.WrittenCount > 0)
            lines.Add(Finish(_errors, isError: true));
        return lines;
    }

    // The last character stays. It may be incomplete, and without it the rest could look like an empty line.
    private static ContainerLogLine TakePart(ArrayBufferWriter<byte> begun, bool isError)
    {
        ReadOnlySpan<byte> text = begun.WrittenSpan is [.. var before, (byte)'\r'] ? before : begun.WrittenSpan;
        _ = Rune.DecodeLastFromUtf8(text, out _, out int lastBytes);
        var part = new ContainerLogLine { Text = Encoding.UTF8.GetString(text[..^lastBytes]), IsError = isError };
        byte[] rest = [.. begun.WrittenSpan[(text.Length - lastBytes)..]];
        begun.Clear();
        begun.Write(rest);
        return part;
    }

    private static ContainerLogLine Finish(ArrayBufferWriter<byte> begun, bool isError)
    {
        string text = Encoding.UTF8.GetString(begun.WrittenSpan).TrimEnd('\r');
        begun.Clear();
        return new ContainerLogLine { Text = text, IsError = isError };
    }
}
