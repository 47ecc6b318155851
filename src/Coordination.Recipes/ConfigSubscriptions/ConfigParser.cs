using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Coordination.Recipes.Internal;

namespace Coordination.Recipes.ConfigSubscriptions;

/// <summary>Makes parsers for configurations of a single document.</summary>
public static class ConfigParser
{
    private static readonly UTF8Encoding StrictUtf8 = new(encoderShouldEmitUTF8Identifier: false, true);

    /// <summary>Returns the bytes of the document; none if an optional document is missing.</summary>
    public static IConfigParser<ReadOnlyMemory<byte>> Raw { get; } = Create(static content => content);

    /// <summary>
    /// Returns the document as text in UTF-8, without its byte order mark; empty if an optional document is missing.
    /// </summary>
    public static IConfigParser<string> Text { get; } = Create(static content => StrictUtf8.GetString(TextOf(content)));

    private static ReadOnlySpan<byte> ByteOrderMark => "\uFEFF"u8;

    /// <summary>
    /// Reads a JSON document by a source-generated contract. The contract's options decide about comments and trailing
    /// commas.
    /// </summary>
    public static IConfigParser<T> Json<T>(JsonTypeInfo<T> type)
        where T : class
    {
        ArgumentNullException.ThrowIfNull(type);
        return Create(content => Deserialize(TextOf(content), type)
            ?? throw new JsonException("The document is null."));
    }

    /// <summary>Makes a parser of a function. It gets the bytes of the document; none if there is no
    /// document.</summary>
    public static IConfigParser<T> Create<T>(Func<ReadOnlyMemory<byte>, T> parse)
    {
        ArgumentNullException.ThrowIfNull(parse);
        return new SingleDocumentParser<T>(parse);
    }

    private static T? Deserialize<T>(ReadOnlySpan<byte> json, JsonTypeInfo<T> type)
    {
        try
        {
            return JsonSerializer.Deserialize(json, type);
        }
        catch (JsonException broken) when (JsonFault.Quotes(broken))
        {
            throw JsonFault.WithoutQuote(broken);
        }
    }

    // Some editors begin a file with the mark, and the JSON reader takes it for a mistake.
    private static ReadOnlySpan<byte> TextOf(ReadOnlyMemory<byte> content) =>
        content.Span.StartsWith(ByteOrderMark) ? content.Span[ByteOrderMark.Length..] : content.Span;

    private sealed class SingleDocumentParser<T>(Func<ReadOnlyMemory<byte>, T> parse) : IConfigParser<T>
    {
        public T Parse(IReadOnlyList<ConfigDocument> documents) => documents.Count switch
        {
            0 => parse(default),
            1 => parse(documents[0].Content),
            _ => throw new InvalidOperationException("This parser reads one document, not several."),
        };
    }
}
