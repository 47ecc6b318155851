using System.Globalization;
using System.Text;
using System.Text.Json;
using Coordination.Recipes.Internal;
using Microsoft.Extensions.Configuration.Json;

namespace Coordination.Configuration.Formats;

/// <summary>Reads JSON with the provider that also reads <c>appsettings.json</c>.</summary>
internal sealed class JsonKeys : IKeyFormat
{
    // The provider has the same options.
    private static readonly JsonDocumentOptions Options = new()
    {
        CommentHandling = JsonCommentHandling.Skip,
        AllowTrailingCommas = true,
    };

    public KeyDocument? Read(string text)
    {
        byte[] json = Encoding.UTF8.GetBytes(text);
        try
        {
            if (IsNothing(json))
                return null;
            var document = new KeyDocument();
            using var stream = new MemoryStream(json, writable: false);
            foreach ((string key, string? value) in new Keys(stream).Load())
                document.Keys[key] = value;
            using JsonDocument written = JsonDocument.Parse(json, Options);
            AddLists(written.RootElement, path: null, document.Lists);
            return document;
        }
        catch (JsonException thrown)
        {
            JsonException broken = JsonFault.WithoutQuote(thrown);
            long line = (broken.LineNumber ?? 0) + 1;
            // The numbers in the message count from 0.
            string reason = broken.Message.Split(" LineNumber:")[0];
            string message = $"Line {line}, column {broken.BytePositionInLine + 1}: {reason}";
            throw new FormatException(
                UnseenLetters.Blame(text, line) is { } blame ? $"{blame} ({message})" : message, broken);
        }
        catch (InvalidOperationException broken)
        {
            // The reader throws this for one half of a surrogate pair, and names no position.
            throw new FormatException($"A string is invalid: {broken.Message}", broken);
        }
    }

    // Whether the document contains only white space and comments, or a null.
    private static bool IsNothing(ReadOnlySpan<byte> json)
    {
        var options = new JsonReaderOptions { CommentHandling = JsonCommentHandling.Skip };
        var reader = new Utf8JsonReader(json, isFinalBlock: false, new JsonReaderState(options));
        if (reader.Read())
            return reader.TokenType == JsonTokenType.Null;
        ReadOnlySpan<byte> rest = json[(int)reader.BytesConsumed..].Trim(" \t\r\n"u8);
        return rest.IsEmpty || rest[0] == (byte)'/';
    }

    // The provider turns the elements of a list into numbered keys, and does not tell which keys were lists.
    private static void AddLists(JsonElement value, string? path, HashSet<string> lists)
    {
        string prefix = path is null ? "" : path + ":";
        if (value.ValueKind == JsonValueKind.Object)
        {
            foreach (JsonProperty property in value.EnumerateObject())
                AddLists(property.Value, prefix + property.Name, lists);
        }
        else if (value.ValueKind == JsonValueKind.Array)
        {
            lists.Add(path ?? "");
            foreach ((int index, JsonElement element) in value.EnumerateArray().Index())
                AddLists(element, string.Create(CultureInfo.InvariantCulture, $"{prefix}{index}"), lists);
        }
    }

    private sealed class Keys(Stream stream)
        : JsonStreamConfigurationProvider(new JsonStreamConfigurationSource { Stream = stream })
    {
        public new IDictionary<string, string?> Load()
        {
            Load(stream);
            return Data;
        }
    }
}
