using System.Text;
using Coordination.Configuration;
using Coordination.Configuration.Formats;
using Coordination.Recipes.ConfigSubscriptions;

namespace Coordination.Tests.Configuration.Formats;

/// <summary>Documents above one another, and after one another.</summary>
public sealed class KeyFormatsTests
{
    public static TheoryData<string, string> Empty => new()
    {
        { "/a.yml", "" }, { "/a.yml", " \n" }, { "/a.yml", "# a: 1" }, { "/a.yml", "---" }, { "/a.yml", "null" },
        { "/a.json", "" }, { "/a.json", " \n" }, { "/a.json", "// a" }, { "/a.json", "null" },
        { "/a.properties", "" }, { "/a.properties", " \n" }, { "/a.properties", "# a=1" },
    };

    [Theory]
    [MemberData(nameof(Empty))]
    public void An_empty_document_takes_no_keys_away(string path, string text)
    {
        ConfigDocument before = Document(path, path == "/a.json" ? """{"a":1}""" : path == "/a.yml" ? "a: 1" : "a=1");
        ConfigDocument after = Document(path, text);

        var broken = Assert.Throws<FormatException>(() => Parser(path).ParseNext([after], [before]));
        Assert.Contains($"'{path}' is broken. It is empty. If it is to have no keys, write {{}}", broken.Message);
        Assert.Throws<FormatException>(() => Parser("/first.yml").ParseNext([after], [before]));

        Assert.Empty(Parser(path).ParseNext([Document(path, "{}")], [before]));
        Assert.Empty(Parser(path).ParseNext([after], [Document(path, "{}")]));
    }

    [Theory]
    [InlineData("/a.yml", "")]
    [InlineData("/a.yml", " \n")]
    [InlineData("/a.properties", "")]
    [InlineData("/a.json", "")]
    [InlineData("/a.json", "// nothing yet")]
    [InlineData("/a.json", "null")]
    public void Without_a_text_the_first_document_is_broken_from_the_start(string path, string text) =>
        Assert.Throws<FormatException>(() => Parser(path).Parse([Document(path, text)]));

    [Theory]
    [InlineData("/a.yml", "# nothing yet\n")]
    [InlineData("/a.yml", "---\n")]
    [InlineData("/a.yml", "~")]
    [InlineData("/a.properties", "# nothing yet\n")]
    public void With_comments_only_the_first_document_has_no_keys_at_the_start(string path, string text) =>
        Assert.Empty(Parser(path).Parse([Document(path, text)]));

    [Theory]
    [MemberData(nameof(Empty))]
    public void A_document_may_be_empty_from_the_start_as_an_overlay_or_if_it_is_optional(string path, string text)
    {
        Assert.Empty(Parser("/first.yml").Parse([Document(path, text)]));
        Assert.Empty(new KeyFormats(ConfigFormat.Auto, path) { IsOptional = true }.Parse([Document(path, text)]));
        // What an earlier version was in force with, and has kept in its file.
        Assert.Empty(Parser(path).ParseNext([Document(path, text)], [Document(path, text)]));
    }

    [Fact]
    public void A_broken_last_good_file_does_not_decide_whether_a_document_may_be_empty()
    {
        ConfigDocument[] broken = [Document("/a.yml", "a: [")];

        Assert.Empty(Parser("/a.yml").ParseNext([Document("/a.yml", "# nothing yet")], broken));
        FormatException empty =
            Assert.Throws<FormatException>(() => Parser("/a.yml").ParseNext([Document("/a.yml", "")], broken));
        Assert.Contains("empty", empty.Message);
    }

    [Theory]
    [InlineData("hosts: [x]", "hosts:0=x")]
    [InlineData("HOSTS: [x]", "hosts:0=x")]
    [InlineData("hosts: []", "hosts=")]
    [InlineData("hosts: x", "hosts=x")]
    [InlineData("hosts: { 1: x }", "hosts:0=a hosts:1=x hosts:2=c")]
    [InlineData("hosts:\n# - x", "hosts= hosts:0=a hosts:1=b hosts:2=c")]
    [InlineData("hosts: [[x]]", "hosts:0:0=x")]
    public void A_list_replaces_the_list_below_it(string overlay, string expected)
    {
        IDictionary<string, string?> keys =
            Parser("/a.yml").Parse([Document("/a.yml", "hosts: [a, b, c]"), Document("/b.yml", overlay)]);

        Assert.Equal(expected, string.Join(
            " ", keys.OrderBy(one => one.Key).Select(one => $"{one.Key.ToLowerInvariant()}={one.Value}")));
    }

    [Fact]
    public void Lists_of_all_formats_replace_one_another()
    {
        IDictionary<string, string?> keys = Parser("/a.yml").Parse(
        [
            Document("/a.yml", "n: [{ x: 1, y: 1 }, { x: 2 }]\nother: 1"),
            Document("/b.json", """{ "n": [{ "x": 3 }, 4] }"""),
            Document("/c.properties", "n[0].y=5"),
        ]);

        Assert.Equal([("n:0:y", "5"), ("other", "1")], keys.Select(one => (one.Key, one.Value)).Order());
    }

    [Fact]
    public void Bytes_that_are_no_text_are_refused_in_a_value_and_do_no_harm_in_a_comment()
    {
        Assert.Equal("1", Parser("/a.json").Parse([Latin1("/a.json", "{\"a\": 1} // für")])["a"]);
        Assert.Equal("1", Parser("/a.yml").Parse([Latin1("/a.yml", "a: 1 # für")])["a"]);
        foreach ((string path, string text) in (IEnumerable<(string, string)>)
            [("/a.json", "{\"a\": \"für\"}"), ("/a.yml", "für: 1"), ("/a.properties", "a=für"), ("/a.yml", "a: [ü")])
        {
            var broken = Assert.Throws<FormatException>(() => Parser(path).Parse([Latin1(path, text)]));
            Assert.Contains("Line 1: the bytes 0xFC are not valid UTF-8", broken.Message);
        }
    }

    [Fact]
    public void A_fault_is_told_beside_bytes_that_are_no_text()
    {
        var broken = Assert.Throws<FormatException>(() => Parser("/a.yml").Parse([Latin1("/a.yml", "# für\na: [")]));

        Assert.Matches("Line [23].*Line 1: the bytes 0xFC", broken.Message);
    }

    [Fact]
    public void A_raw_text_may_begin_empty_and_not_become_so()
    {
        var raw = new KeyFormats(ConfigFormat.Raw, "/motd");

        Assert.Equal("", raw.Parse([Document("/motd", "")])["motd"]);
        Assert.Throws<FormatException>(() => raw.ParseNext([Document("/motd", "")], [Document("/motd", "hello")]));
        Assert.Equal("\n", raw.ParseNext([Document("/motd", "\n")], [Document("/motd", "hello")])["motd"]);
    }

    [Fact]
    public void A_zero_may_end_a_document_and_is_refused_within_it()
    {
        Assert.Equal("2", Parser("/a.properties").Parse([Document("/a.properties", "a=1\nb=2\0")])["b"]);

        var broken = Assert.Throws<FormatException>(
            () => Parser("/a.yml").Parse([Document("/a.yml", "a: 1\nb: 2\0\nc: 3")]));
        Assert.Contains("Line 2", broken.Message);
    }

    private static KeyFormats Parser(ZPath first) => new(ConfigFormat.Auto, first);

    private static ConfigDocument Document(ZPath path, string text) =>
        new(path, Encoding.UTF8.GetBytes(text), default);

    private static ConfigDocument Latin1(ZPath path, string text) => new(path, Encoding.Latin1.GetBytes(text), default);
}
