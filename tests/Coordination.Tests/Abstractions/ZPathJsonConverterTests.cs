using System.Text.Json;

namespace Coordination.Tests.Abstractions;

/// <summary>A path in the JSON of an application.</summary>
public sealed class ZPathJsonConverterTests
{
    [Fact]
    public void A_path_is_a_string_of_JSON()
    {
        const string Json = """{"Lock":"/a/b","Other":null,"Sizes":{"/c":1}}""";

        Settings? read = JsonSerializer.Deserialize<Settings>(Json);

        Assert.Equal(("/a/b", null, 1), (read?.Lock.Value, read?.Other, read?.Sizes["/c"]));
        Assert.Equal(Json, JsonSerializer.Serialize(read));
    }

    [Theory, InlineData("\"a\""), InlineData("null"), InlineData("1")]
    public void What_is_no_path_is_an_error_of_the_JSON(string value) =>
        Assert.Throws<JsonException>(() => JsonSerializer.Deserialize<Settings>($$"""{"Lock":{{value}}}"""));

    [Fact]
    public void A_prefix_that_could_not_be_read_is_not_written() =>
        Assert.Throws<JsonException>(() => JsonSerializer.Serialize(ZPath.SequentialPrefix("/locks/")));

    [Fact]
    public void A_znode_comes_back_whole()
    {
        var znode = new ZNode("/a", "text"u8.ToArray(), default(Stat) with { Version = 3 });

        ZNode back = JsonSerializer.Deserialize<ZNode>(JsonSerializer.Serialize(znode));

        Assert.Equal((znode.Path, "text", znode.Stat), (back.Path, back.GetText(), back.Stat));
    }

    private sealed class Settings
    {
        public ZPath Lock { get; set; }

        public ZPath? Other { get; set; }

        public Dictionary<ZPath, int> Sizes { get; set; } = [];
    }
}
