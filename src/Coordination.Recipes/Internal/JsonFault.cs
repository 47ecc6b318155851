using System.Text.Json;

namespace Coordination.Recipes.Internal;

/// <summary>Keeps the content of a broken JSON document out of messages, as it may have secrets.</summary>
internal static class JsonFault
{
    // After a misspelled true, false or null, .NET quotes the whole rest of the document before these words.
    private const string AfterQuote = " is an invalid JSON literal";

    // With UseSystemResourceKeys, the message is one of these names and the quote.
    private static readonly string[] Keys = ["ExpectedTrue", "ExpectedFalse", "ExpectedNull"];

    /// <summary>Whether a message quotes the document.</summary>
    public static bool Quotes(JsonException broken) => Unquoted(broken.Message) is not null;

    /// <summary>Returns an exception with the same reason and position that does not quote the document.</summary>
    public static JsonException WithoutQuote(JsonException broken) => Unquoted(broken.Message) is { } message
        ? new JsonException(message, broken.Path, broken.LineNumber, broken.BytePositionInLine) : broken;

    private static string? Unquoted(string message) =>
        message.LastIndexOf(AfterQuote, StringComparison.Ordinal) is >= 0 and int end
            ? $"A word{message[end..]}"
            : Array.Find(Keys, key => message.StartsWith(key, StringComparison.Ordinal));
}
