using System.Text;
using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Engines.DockerApi;

namespace Coordination.Tests.Recipes.Containers.Engines;

public sealed class LogLinesTests
{
    private readonly LogLines _lines = new();

    [Fact]
    public void Lines_of_two_streams_are_put_together()
    {
        Assert.Empty(_lines.Add("on"u8, isError: false));
        Assert.Equal([Line("bad", isError: true)], _lines.Add("bad\r\nwor"u8, isError: true));
        Assert.Equal([Line("one"), Line("")], _lines.Add("e\n\ntwo"u8, isError: false));
        Assert.Equal([Line("two"), Line("wor", isError: true)], _lines.End());
    }

    [Fact]
    public void A_line_without_an_end_comes_in_parts()
    {
        byte[] piece = new byte[LogLines.LongestPart];
        piece.AsSpan().Fill((byte)'x');

        Assert.Empty(_lines.Add(piece, isError: false));
        Assert.Equal(LogLines.LongestPart, Assert.Single(_lines.Add("y"u8, isError: false)).Text.Length);
        Assert.Equal([Line("y")], _lines.End());
    }

    [Theory, InlineData("x"), InlineData("ë"), InlineData("東"), InlineData("😀")]
    public void Parts_lose_no_character_and_add_no_empty_line(string last)
    {
        for (int before = LogLines.LongestPart - 4; before <= LogLines.LongestPart; before++)
        {
            string text = new string('x', before) + last;

            ContainerLogLine[] parts =
                [.. Encoding.UTF8.GetBytes(text + "\r\n").SelectMany(one => _lines.Add([one], isError: false))];

            Assert.Equal(text, string.Concat(parts.Select(part => part.Text)));
            Assert.DoesNotContain(Line(""), parts);
        }
    }

    private static ContainerLogLine Line(string text, bool isError = false) => new() { Text = text, IsError = isError };
}
