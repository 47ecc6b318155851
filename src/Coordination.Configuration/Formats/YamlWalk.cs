using System.Globalization;
using System.Text.RegularExpressions;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;
using YamlDotNet.RepresentationModel;

namespace Coordination.Configuration.Formats;

/// <summary>Turns a mapping into keys, in the same way as the JSON provider does with an object.</summary>
internal sealed partial class YamlWalk(KeyDocument document, LineSeparators separators)
{
    private const string MergeKey = "<<";

    private int _values;
    private int _merges;

    public void AddRoot(YamlMappingNode mapping) => AddAll(mapping, prefix: "", level: 1, NewNames(), isMerged: false);

    private static HashSet<string> NewNames() => new(StringComparer.OrdinalIgnoreCase);

    // Merged keys never override the mapping's own keys, not even in parts (yaml.org/type/merge.html). They only add
    // keys.
    private void AddAll(YamlMappingNode mapping, string prefix, int level, HashSet<string> names, bool isMerged)
    {
        foreach ((YamlNode key, YamlNode value) in mapping.Children)
        {
            string name = NameOf(key);
            if (IsMerge(key))
                continue;
            if (mapping.Style == MappingStyle.Flow && IsKeyWithValue(key, value))
                throw YamlKeys.At(key.Start, $"'{name.Split(':')[0]}' needs a space after its colon, or quotes");
            if (names.Add(name))
                Add(value, prefix + name, level, isBelow: value.Start.Line > key.Start.Line);
            else if (!isMerged)
                throw YamlKeys.At(key.Start, $"the key '{name}' stands here a second time");
        }

        foreach ((YamlNode key, YamlNode value) in mapping.Children)
        {
            if (IsMerge(key))
                Merge(value, prefix, level, names);
        }
    }

    private void Merge(YamlNode merged, string prefix, int level, HashSet<string> names)
    {
        switch (merged)
        {
            case YamlMappingNode mapping:
                Enter(merged, level);
                _merges++;
                AddAll(mapping, prefix, level + 1, names, isMerged: true);
                _merges--;
                break;
            case YamlSequenceNode sequence:
                Enter(merged, level);
                foreach (YamlNode one in sequence.Children)
                    Merge(one, prefix, level + 1, names);
                break;
            default:
                throw YamlKeys.At(merged.Start, "only mappings can be merged");
        }
    }

    // isBelow: the value is on a line of its own, and could be meant as a key.
    private void Add(YamlNode value, string key, int level, bool isBelow)
    {
        Enter(value, level);
        switch (value)
        {
            case YamlScalarNode scalar:
                if (isBelow)
                    RefuseKey(scalar);
                Put(value, key, TextOf(scalar));
                break;
            case YamlMappingNode mapping:
                HashSet<string> names = NewNames();
                AddAll(mapping, key + ":", level + 1, names, isMerged: false);
                if (names.Count == 0)
                    Put(value, key, null);
                break;
            case YamlSequenceNode sequence:
                document.Lists.Add(key);
                if (sequence.Children.Count == 0)
                    Put(value, key, "");
                // If other elements are mappings, an element that looks like a mapping is meant to be one.
                bool hasKeys = sequence.Children.Any(static one => one is YamlMappingNode);
                for (int i = 0; i < sequence.Children.Count; i++)
                {
                    string element = string.Create(CultureInfo.InvariantCulture, $"{key}:{i}");
                    Add(sequence.Children[i], element, level + 1, hasKeys);
                }

                break;
        }
    }

    // A merged "a:b" and a section "a" of the mapping itself can result in the same key. The mapping's own key wins.
    private void Put(YamlNode value, string key, string? text)
    {
        if (!document.Keys.TryAdd(key, text) && _merges == 0)
            throw YamlKeys.At(value.Start, $"the key '{key}' has a value already");
    }

    // White space around a plain value is not part of it. Quotes preserve it.
    private string? TextOf(YamlScalarNode scalar)
    {
        string? text = YamlScalar.ValueOf(scalar);
        return text is null ? null : separators.Restore(
            scalar.Style == ScalarStyle.Plain ? UnseenLetters.Trim(text) : text);
    }

    private static bool IsMerge(YamlNode key) =>
        key is YamlScalarNode { Style: ScalarStyle.Plain, Value: MergeKey };

    // In braces, {port:5432} is a key without a value.
    private static bool IsKeyWithValue(YamlNode key, YamlNode value) =>
        key is YamlScalarNode { Style: ScalarStyle.Plain, Value: { } name }
        && name.Contains(':', StringComparison.Ordinal)
        && value is YamlScalarNode { Style: ScalarStyle.Plain, Value: null or "" };

    private string NameOf(YamlNode key)
    {
        if (key is not YamlScalarNode { Value: { Length: > 0 } written } scalar)
            throw YamlKeys.At(key.Start, "a key is a text of at least one character");
        string name = separators.Restore(written);
        char? space = UnseenLetters.IsSpace(name[0]) ? name[0] : UnseenLetters.IsSpace(name[^1]) ? name[^1] : null;
        if (scalar.Style == ScalarStyle.Plain && space is { } unseen)
            throw YamlKeys.At(key.Start, $"{UnseenLetters.NameOf(unseen)} is next to a key; use a space");
        return name;
    }

    private static void RefuseKey(YamlScalarNode scalar)
    {
        if (scalar.Style == ScalarStyle.Plain && KeyWithoutSpace().Match(scalar.Value ?? "") is { Success: true } key)
        {
            string space = UnseenLetters.NameOf(key.Value[^1]);
            throw YamlKeys.At(scalar.Start, $"{space} follows a key; use a space, or quotes if this is a text");
        }
    }

    private void Enter(YamlNode value, int level)
    {
        if (level > YamlKeys.MostLevels)
            throw YamlKeys.At(value.Start, $"more than {YamlKeys.MostLevels} levels");
        if (++_values > YamlKeys.MostValues)
            throw YamlKeys.At(value.Start, $"more than {YamlKeys.MostValues} values");
    }

    // In YAML a colon and a space separate a key from its value. This white space is not that space. If several words
    // follow, it is part of a text.
    [GeneratedRegex(@"^[\w.-]+:\s(?=\S*\s*$)")]
    private static partial Regex KeyWithoutSpace();
}
