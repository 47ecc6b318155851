using System.Text;
using Coordination.Recipes.ConfigSubscriptions;

namespace Coordination.Configuration.Formats;

/// <summary>
/// Merges the keys of all documents, and later documents override earlier ones. As in <c>IConfiguration</c>, upper and
/// lower case are the same in keys.
/// </summary>
internal sealed class KeyFormats(ConfigFormat format, ZPath root) : IConfigParser<IDictionary<string, string?>>
{
    private static readonly IKeyFormat Yaml = new YamlKeys();
    private static readonly IKeyFormat Json = new JsonKeys();
    private static readonly IKeyFormat Properties = new PropertiesKeys();

    /// <summary>The section that contains all keys; null for none.</summary>
    public string? Section { get; init; }

    /// <summary>The encoding of documents that are neither UTF-8 nor UTF-16; null for none.</summary>
    public Encoding? Encoding { get; init; }

    /// <summary>Whether the first document may be missing, or empty from the start.</summary>
    public bool IsOptional { get; init; }

    public IDictionary<string, string?> Parse(IReadOnlyList<ConfigDocument> documents) => ParseNext(documents, []);

    public IDictionary<string, string?> ParseNext(
        IReadOnlyList<ConfigDocument> documents, IReadOnlyList<ConfigDocument> inForce)
    {
        var layers = new KeyLayers();
        foreach (ConfigDocument document in documents)
        {
            try
            {
                RefuseEmptied(document, inForce);
                if (Read(document) is { } keys)
                    layers.Add(keys);
                else if (!MayBeEmpty(document, inForce))
                    throw new FormatException("It is empty. If it is to have no keys, write {} into it.");
            }
            catch (FormatException broken)
            {
                throw new FormatException($"{NameOf(document)} is broken. {broken.Message}", broken);
            }
        }

        return string.IsNullOrEmpty(Section) ? layers.Keys : layers.Keys.ToDictionary(
            one => $"{Section}:{one.Key}", one => one.Value, StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>
    /// Returns the format of a document. For <see cref="ConfigFormat.Auto"/> the extension of the path decides.
    /// </summary>
    /// <exception cref="ArgumentException">The path has no known extension.</exception>
    public static ConfigFormat Of(ConfigFormat named, ZPath path)
    {
        if (named != ConfigFormat.Auto)
            return named;
        string name = path.Name.ToString();
        return Path.GetExtension(name).ToUpperInvariant() switch
        {
            ".YML" or ".YAML" => ConfigFormat.Yaml,
            ".JSON" => ConfigFormat.Json,
            ".PROPERTIES" => ConfigFormat.Properties,
            _ => throw new ArgumentException(
                $"'{path}' does not end in .yml, .yaml, .json or .properties. Set its Format."),
        };
    }

    // A document from the last-good file has no version.
    private static string NameOf(ConfigDocument document) => document.Stat.Mzxid == Zxid.None
        ? $"'{document.Path}'" : $"Version {document.Stat.Version} of '{document.Path}'";

    // A failed write leaves an empty document, which must not remove the current keys. An overlay is often created
    // empty, and gets its first keys later.
    private bool MayBeEmpty(ConfigDocument document, IReadOnlyList<ConfigDocument> inForce) =>
        inForce.FirstOrDefault(one => one.Path == document.Path) is { } replaced && HasKeys(replaced) is { } hasKeys
            ? !hasKeys
            : IsOptional || document.Path != root || HasComments(document);

    // Null for a broken document. It is from the last-good file, which then counts as no file.
    private bool? HasKeys(ConfigDocument document)
    {
        try
        {
            return Read(document) is { Keys.Count: > 0 };
        }
        catch (FormatException)
        {
            return null;
        }
    }

    // A failed write leaves no comments. A JSON document of comments only is invalid in .NET too.
    private bool HasComments(ConfigDocument document) =>
        Of(format, document.Path) != ConfigFormat.Json
        && !string.IsNullOrWhiteSpace(WrittenIn(DocumentText.Of(document.Content, Encoding)));

    // A raw text may be empty from the start, but a failed write must not empty it.
    private void RefuseEmptied(ConfigDocument document, IReadOnlyList<ConfigDocument> inForce)
    {
        if (format == ConfigFormat.Raw && document.Content.IsEmpty
            && inForce.Any(one => one.Path == document.Path && !one.Content.IsEmpty))
        {
            throw new FormatException("It is empty. If it is to be empty, write a line end into it.");
        }
    }

    private KeyDocument? Read(ConfigDocument document)
    {
        DocumentText text = DocumentText.Of(document.Content, Encoding);
        KeyDocument? read;
        try
        {
            read = Of(format, document.Path) switch
            {
                ConfigFormat.Yaml => Yaml.Read(WrittenIn(text)),
                ConfigFormat.Json => Json.Read(WrittenIn(text)),
                ConfigFormat.Properties => Properties.Read(WrittenIn(text)),
                ConfigFormat.Keys => KeyBelow(document, text),
                _ => One(document.Path.Name.ToString(), text),
            };
        }
        catch (FormatException broken) when (text.Damage is not null)
        {
            throw new FormatException($"{broken.Message} {text.Damage.Message}", broken);
        }

        // Invalid bytes in a comment are ignored.
        return text.Damage is null || read?.Keys.Any(IsDamaged) != true ? read : throw text.Damage;
    }

    private static string WrittenIn(DocumentText text)
    {
        // Programs in C often send the zero byte at the end of a string too.
        string written = text.Text.EndsWith('\0') ? text.Text[..^1] : text.Text;
        int at = written.IndexOf('\0', StringComparison.Ordinal);
        return at < 0 ? MarkdownFence.Open(written.TrimStart('\uFEFF')) : throw new FormatException(
            $"Line {DocumentText.LineOf(written, at)}: the text has a NUL character. It may be UTF-16 without a "
            + "byte-order mark. Save it as UTF-8.");
    }

    private static bool IsDamaged(KeyValuePair<string, string?> pair) =>
        pair.Key.Contains(DocumentText.Unreadable, StringComparison.Ordinal)
        || pair.Value?.Contains(DocumentText.Unreadable, StringComparison.Ordinal) == true;

    private KeyDocument KeyBelow(ConfigDocument document, DocumentText text)
    {
        if (document.Content.IsEmpty || document.Path == root)
            return new KeyDocument();
        string below = document.Path.Value[(root.IsRoot ? 1 : root.Value.Length + 1)..];
        return One(below.Replace('/', ':'), text);
    }

    private static KeyDocument One(string key, DocumentText text)
    {
        var document = new KeyDocument();
        document.Keys[key] = text.Text;
        return document;
    }
}
