using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Coordination.Configuration.Formats;
using Coordination.Recipes.ConfigSubscriptions;
using Coordination.Recipes.Internal;

namespace Coordination.Tests.Configuration.Formats;

public sealed class JsonKeysTests
{
    [Fact]
    public void Json_is_read_as_appsettings_are()
    {
        KeyDocument? document = new JsonKeys().Read(
            """
            {
              // As people write it.
              "database": { "host": "db", "ports": [1, 2] }, "on": true, "off": null,
            }
            """);

        Assert.Equal(
            [
                ("database:host", "db"), ("database:ports:0", "1"), ("database:ports:1", "2"), ("off", null),
                ("on", "True"),
            ],
            document?.Keys.Select(one => (one.Key, one.Value)).OrderBy(one => one.Key));
        Assert.Equal(["database:ports"], document?.Lists);
    }

    [Theory]
    [InlineData("{\n  \"a\": }", "Line 2, column 8")]
    [InlineData("{\n\u00A0\"a\": 1 }", "Line 2: a no-break space (U+00A0)")]
    [InlineData("```\n{}", "Line 1, column 1")]
    [InlineData("[1]", "object")]
    [InlineData("\"text", "Line 1")]
    public void A_broken_document_says_where(string json, string message)
    {
        var broken = Assert.Throws<FormatException>(() => new JsonKeys().Read(json));

        Assert.Contains(message, broken.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{ "a": "\ud800" }""")]
    [InlineData("""{ "\ud800": 1 }""")]
    public void Half_of_a_surrogate_pair_is_broken_as_all_else_that_is(string json) =>
        Assert.Throws<FormatException>(() => new JsonKeys().Read(json));

    [Theory]
    [InlineData("")]
    [InlineData(" \r\n\t")]
    [InlineData("// nothing")]
    [InlineData("/* nothing */ // yet\n")]
    [InlineData(" null ")]
    public void Where_nothing_is_written_there_is_no_document(string json) => Assert.Null(new JsonKeys().Read(json));

    [Fact]
    public void A_document_may_say_that_it_has_no_keys() => Assert.Equal(0, new JsonKeys().Read("{}")?.Keys.Count);

    [Fact]
    public void A_misspelled_word_does_not_show_the_rest_of_the_document()
    {
        const string Json = """{ "tls": ture, "password": "hunter2" }""";
        var type = (JsonTypeInfo<object>)JsonSerializerOptions.Default.GetTypeInfo(typeof(object));
        ConfigDocument[] documents = [new("/a", Encoding.UTF8.GetBytes(Json), default)];

        string ofKeys = Assert.Throws<FormatException>(() => new JsonKeys().Read(Json)).ToString();
        string ofType = Assert.Throws<JsonException>(() => ConfigParser.Json(type).Parse(documents)).ToString();

        Assert.Contains("Line 1, column 11: A word is an invalid JSON literal", ofKeys, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", ofKeys + ofType, StringComparison.Ordinal);
    }

    [Theory, InlineData("ExpectedTrue"), InlineData("ExpectedFalse"), InlineData("ExpectedNull")]
    public void A_program_that_is_trimmed_of_its_messages_does_not_show_the_document(string key)
    {
        var broken = new JsonException($"{key}, x, \"password\": \"hunter2\" }} LineNumber: 0", "$", 0, 10);

        Assert.DoesNotContain("hunter2", JsonFault.WithoutQuote(broken).ToString(), StringComparison.Ordinal);
    }
}
