using System.Text;
using Coordination.Tree.Snapshots;

namespace Coordination.Tests.Tree.Snapshots;

public sealed class RecordTextTests
{
    [Theory, InlineData(""), InlineData("\u007f"), InlineData("\u0080"), InlineData("😀")]
    public void A_text_of_any_length_is_written_as_its_bytes_in_UTF_8(string end)
    {
        var (texts, bytes) = (new RecordWriter(capacity: 1), new RecordWriter());
        for (int letters = 0; letters < 200; letters++)
        {
            string text = new string('a', letters) + end;
            texts.Text(text);
            bytes.Bytes(Encoding.UTF8.GetBytes(text));
        }

        Assert.Equal(bytes.Take(bytes.Length), texts.Take(texts.Length));
    }
}
