using System.Text.Json;
using System.Text.Json.Serialization;

namespace Coordination;

/// <summary>
/// Reads and writes a <see cref="ZPath"/> as a string of JSON, also as the key of a dictionary. The serializer finds it
/// by itself.
/// </summary>
public sealed class ZPathJsonConverter : JsonConverter<ZPath>
{
    /// <inheritdoc />
    /// <exception cref="JsonException">The value is no valid path. That includes null.</exception>
    public override ZPath Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        string text = reader.GetString() ?? throw new JsonException("A path cannot be null.");
        try
        {
            return ZPath.Parse(text);
        }
        catch (ArgumentException invalid)
        {
            throw new JsonException(invalid.Message, invalid);
        }
    }

    /// <inheritdoc />
    /// <exception cref="JsonException">The value is <see cref="ZPath.IsPrefixOnly"/>: it could not be read.</exception>
    public override void Write(Utf8JsonWriter writer, ZPath value, JsonSerializerOptions options)
    {
        ArgumentNullException.ThrowIfNull(writer);
        writer.WriteStringValue(TextOf(value));
    }

    /// <inheritdoc />
    public override ZPath ReadAsPropertyName(
        ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        Read(ref reader, typeToConvert, options);

    /// <inheritdoc />
    public override void WriteAsPropertyName(Utf8JsonWriter writer, ZPath value, JsonSerializerOptions options)
    {
        ArgumentNullException.ThrowIfNull(writer);
        writer.WritePropertyName(TextOf(value));
    }

    private static string TextOf(ZPath path) => path.IsPrefixOnly
        ? throw new JsonException($"'{path}' is only a prefix for sequential znodes. Store it as a string.")
        : path.Value;
}
