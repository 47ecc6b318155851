using System.Text.Json;

namespace Coordination.Recipes.Internal;

/// <summary>Keeps the content of a broken JSON document out of messages, as it may have secrets.</summary>
internal static class JsonFault
{
    // After a misspelled true, false or null, .NET quotes the whole rest of the document before these words.
    private const string AfterQuote = " is an invalid JSON literal";

    /// <summary>Whether a message quotes the document.</summary>
    public static bool Quotes(JsonException broken) => broken.Message.Contains(AfterQuote, StringComparison.Ordinal);

    /// <summary>Returns an exception with the same reason and position that does not quote the document.</summary>
    public static JsonException WithoutQuote(JsonException broken) => !Quotes(broken) ? broken : new JsonException(
        $"A word{broken.Message[broken.Message.LastIndexOf(AfterQuote, StringComparison.Ordinal)..]}",
        broken.Path, broken.LineNumber, broken.BytePositionInLine);
}
