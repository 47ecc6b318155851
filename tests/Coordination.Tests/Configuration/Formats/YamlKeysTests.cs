using System.Text;
using Coordination.Configuration.Formats;

namespace Coordination.Tests.Configuration.Formats;

public sealed class YamlKeysTests
{
    [Fact]
    public void Mappings_are_sections_and_sequences_are_numbered() => AssertKeys(
        """
        database:
          host: db.example
          ports: [5432, 5433]
        features:
          - name: search
            on: true
          - name: export
        """,
        ("database:host", "db.example"),
        ("database:ports:0", "5432"),
        ("database:ports:1", "5433"),
        ("features:0:name", "search"),
        ("features:0:on", "True"),
        ("features:1:name", "export"));

    [Fact]
    public void A_plain_null_is_no_value_and_a_quoted_one_is_text() => AssertKeys(
        "a: ~\nb: null\nc:\nd: 'null'\ne: \"\"\nf: \"~\"",
        ("a", null), ("b", null), ("c", null), ("d", "null"), ("e", ""), ("f", "~"));

    [Fact]
    public void Anchors_are_repeated_and_merged_keys_lie_below_the_own() => AssertKeys(
        """
        base: &base
          host: common
          ports: [1, 2]
        other: &other { host: other, user: x }
        here:
          <<: [*base, *other]
          host: mine
        copy: *base
        """,
        ("base:host", "common"), ("base:ports:0", "1"), ("base:ports:1", "2"),
        ("other:host", "other"), ("other:user", "x"),
        ("here:host", "mine"), ("here:ports:0", "1"), ("here:ports:1", "2"), ("here:user", "x"),
        ("copy:host", "common"), ("copy:ports:0", "1"), ("copy:ports:1", "2"));

    [Fact]
    public void What_is_merged_is_overruled_whole() => AssertKeys(
        """
        base: &base { database: { host: common, port: 1 }, ports: [1, 2] }
        here:
          <<: *base
          database: { host: mine }
          ports: [3]
        """,
        ("base:database:host", "common"), ("base:database:port", "1"), ("base:ports:0", "1"), ("base:ports:1", "2"),
        ("here:database:host", "mine"), ("here:ports:0", "3"));

    [Fact]
    public void A_merged_key_that_is_written_with_colons_is_overruled_too() => AssertKeys(
        """
        base: &base { "Logging:Level": Debug }
        here:
          <<: *base
          Logging: { Level: Warning }
        """,
        ("base:Logging:Level", "Debug"), ("here:Logging:Level", "Warning"));

    [Fact]
    public void Plain_booleans_are_spelled_as_in_a_configuration_of_json() => AssertKeys(
        "a: true\nb: FALSE\nc: 'true'\nd: !!str true\ne: yes\nf: !!str null",
        ("a", "True"), ("b", "False"), ("c", "true"), ("d", "true"), ("e", "yes"), ("f", "null"));

    [Fact]
    public void What_is_empty_has_a_key() => AssertKeys("a: []\nb: {}\nc: [{}]", ("a", ""), ("b", null), ("c:0", null));

    [Theory]
    [InlineData("")]
    [InlineData("# nothing yet\n")]
    [InlineData("---\n")]
    [InlineData("---\n---\n# nothing")]
    [InlineData("~")]
    public void Where_nothing_is_written_there_is_no_document(string yaml) => Assert.Null(new YamlKeys().Read(yaml));

    [Fact]
    public void A_document_may_say_that_it_has_no_keys() => AssertKeys("{}");

    [Theory]
    [InlineData("---\na: 1\n---\n")]
    [InlineData("a: 1\n---")]
    [InlineData("---\n---\na: 1\n...\n")]
    public void Lines_of_dashes_may_stand_around_it(string yaml) => AssertKeys(yaml, ("a", "1"));

    [Theory]
    [InlineData("a: x\u2028 y", "x\u2028 y")]
    [InlineData("a: x\u0085y", "x\u0085y")]
    [InlineData("a: \"x \u2029 y\"", "x \u2029 y")]
    [InlineData("a: |\n  x\u2028y", "x\u2028y")]
    public void Only_the_ends_of_lines_of_yaml_1_2_end_a_line(string yaml, string value) =>
        AssertKeys($"b:\n  {yaml.Replace("\n", "\n  ", StringComparison.Ordinal)}", ("b:a", value));

    [Theory]
    [InlineData("a:\n\tb: 1", "Line 2", "indented by a tab")]
    [InlineData("a:\n  b: 1\n\tc: 2", "Line 3", "indented by a tab")]
    [InlineData("a:\n\n# x\n\tb: 1", "Line 4", "indented by a tab")]
    [InlineData("a:\n  b:\u00A01", "Line 2", "no-break space")]
    [InlineData("a:\n  b:\u00A01\n  c: 2", "Line 2", "no-break space")]
    [InlineData("a:\n\u00A0\u00A0b: 1", "Line 2", "no-break space")]
    [InlineData("a:\n- b: 1\n- b:\u00A01", "Line 3", "no-break space")]
    [InlineData("# a\u00A0b\na: \"x\u00A0y\"\nb: |\n  c\n  \td\ne:\n\tf: 1", "Line 7", "indented by a tab")]
    [InlineData("a: \"x\u00A0y\"\nb: [", "Line 3", "parsing")]
    [InlineData("a: { b: 1, c:\u00A02 }", "Line 1", "needs a space")]
    [InlineData("a: { b: 1, c:secret }", "Line 1", "'c' needs a space")]
    [InlineData("a: [\nb,\nc\n]", "Line 2", "not indented deeper than its key")]
    [InlineData("a: 1\nb\u3000: 1", "Line 2", "U+3000")]
    [InlineData("a: 1\n```", "Line 2", "")]
    public void Letters_that_nobody_sees_are_named(string yaml, string line, string letter)
    {
        var broken = Assert.Throws<FormatException>(() => Read(yaml));

        Assert.StartsWith(line, broken.Message, StringComparison.Ordinal);
        Assert.Contains(letter, broken.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_no_break_space_within_a_text_is_text() =>
        AssertKeys(
            "a: Price:\u00A010\nb: '\u00A0€'\nc: \u00A0d\u00A0\ne: \u00A0\nf: [x]\ng:\n- Price:\u00A010\n"
            + "h:\n  Note:\u00A0see below",
            ("a", "Price:\u00A010"), ("b", "\u00A0€"), ("c", "d"), ("e", "\u00A0"), ("f:0", "x"),
            ("g:0", "Price:\u00A010"), ("h", "Note:\u00A0see below"));

    [Theory]
    [InlineData("a: 1\nb: [2", "Line 3, column 1")]
    [InlineData("a: [1,\nb: 2", "not closed")]
    [InlineData("a: 1\nA: 2", "Line 2, column 1: the key 'A' stands here a second time")]
    [InlineData("a: 1\na: 2", "Line 2, column 1")]
    [InlineData("- 1\n- 2", "Line 1, column 1: a configuration is a mapping")]
    [InlineData("text", "Line 1, column 1: a configuration is a mapping")]
    [InlineData("a: 1\n---\nb: 2", "a second document begins")]
    [InlineData("? [1, 2]\n: x", "a key is a text")]
    [InlineData("'': x", "a key is a text")]
    [InlineData("a: { <<: 5 }", "only mappings can be merged")]
    [InlineData("a: *nowhere", "Line 1, column 1: The anchor")]
    [InlineData("a:b: 1\na: { b: 2 }", "Line 2, column 9: the key 'a:b' has a value already")]
    public void A_broken_document_says_where(string yaml, string message)
    {
        var broken = Assert.Throws<FormatException>(() => Read(yaml));

        Assert.Contains(message, broken.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void At_their_limits_levels_and_values_are_read_and_one_past_them_refused()
    {
        Assert.Single(Read(Nested(YamlKeys.MostLevels)));
        Assert.Throws<FormatException>(() => Read(Nested(YamlKeys.MostLevels + 1)));
        Assert.Equal(YamlKeys.MostValues - 1, Read(Wide(YamlKeys.MostValues - 1)).Count);
        Assert.Throws<FormatException>(() => Read(Wide(YamlKeys.MostValues)));
    }

    [Fact]
    public void Aliases_of_aliases_do_not_unfold_without_end()
    {
        var yaml = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
        for (int i = 1; i < 20; i++)
            yaml.Append($"a{i}: &a{i} [{string.Join(", ", Enumerable.Repeat($"*a{i - 1}", 10))}]\n");

        var broken = Assert.Throws<FormatException>(() => Read(yaml.ToString()));

        Assert.Contains("values", broken.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a: ", "[")]
    [InlineData("", "- ")]
    [InlineData("", "{a: ")]
    public void A_document_of_a_megabyte_of_levels_is_refused_at_the_first_too_many(string start, string level)
    {
        var broken = Assert.Throws<FormatException>(
            () => Read(start + string.Concat(Enumerable.Repeat(level, 1_000_000 / level.Length))));

        Assert.Contains("levels", broken.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_key_may_be_the_alias_of_a_text_and_of_nothing_that_aliases_unfold()
    {
        AssertKeys("name: &name a\n*name : 1", ("name", "a"), ("a", "1"));
        var yaml = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
        for (int i = 1; i < 20; i++)
            yaml.Append($"a{i}: &a{i} [{string.Join(", ", Enumerable.Repeat($"*a{i - 1}", 10))}]\n");

        var broken = Assert.Throws<FormatException>(() => Read(yaml.Append("*a19 : 1").ToString()));

        Assert.Contains("a key is a text", broken.Message, StringComparison.Ordinal);
    }

    private static string Nested(int levels) =>
        string.Concat(Enumerable.Range(0, levels).Select(level => new string(' ', level) + "a:\n"))
        + new string(' ', levels) + "x";

    private static string Wide(int values) => "a: [" + string.Join(",", Enumerable.Repeat("1", values)) + "]";

    private static Dictionary<string, string?> Read(string yaml)
    {
        KeyDocument? document = new YamlKeys().Read(yaml);
        Assert.NotNull(document);
        return document.Keys;
    }

    private static void AssertKeys(string yaml, params (string Key, string? Value)[] expected) =>
        Assert.Equal(
            expected.OrderBy(one => one.Key),
            Read(yaml).Select(one => (one.Key, one.Value)).OrderBy(one => one.Key));
}
