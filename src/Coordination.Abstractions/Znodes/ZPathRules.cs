using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Coordination;

/// <summary>ZooKeeper's rules for paths (<c>org.apache.zookeeper.common.PathUtils.validatePath</c>).</summary>
internal static class ZPathRules
{
    /// <summary>Returns what is wrong with a path, as the end of a sentence; null if it is valid.</summary>
    public static string? FindFault(ReadOnlySpan<char> path)
    {
        if (path.IsEmpty)
            return "it is empty";
        if (path[0] != '/')
            return "it does not begin with '/'";
        if (path.Length == 1)
            return null;
        if (path[^1] == '/')
            return "it ends with '/', which only ZPath.SequentialPrefix allows";
        return IsPlain(path) ? null : FindFaultInNames(path);
    }

    // Whether it is certain that the names are valid: all characters are printable ASCII, and no slash comes before a
    // dot or a slash. It checks eight characters at a time: one at a time took 3 % of a server's time for writes.
    private static bool IsPlain(ReadOnlySpan<char> path)
    {
        ReadOnlySpan<ushort> text = MemoryMarshal.Cast<char, ushort>(path);
        int step = Vector128<ushort>.Count;
        if (!Vector128.IsHardwareAccelerated || text.Length <= step)
            return false;

        Vector128<ushort> slash = Vector128.Create((ushort)'/');
        Vector128<ushort> doubts = Vector128<ushort>.Zero;
        for (int i = 1; i < text.Length; i += step)
        {
            int at = Math.Min(i, text.Length - step);
            Vector128<ushort> characters = Vector128.Create(text[at..]);
            Vector128<ushort> before = Vector128.Create(text[(at - 1)..]);
            doubts |= Vector128.GreaterThan(
                characters - Vector128.Create((ushort)' '), Vector128.Create((ushort)('~' - ' ')));
            doubts |= Vector128.Equals(before, slash) // The dot and the slash differ only in their lowest bit.
                & Vector128.Equals(characters | Vector128<ushort>.One, slash);
        }

        return doubts == Vector128<ushort>.Zero;
    }

    private static string? FindFaultInNames(ReadOnlySpan<char> path)
    {
        int nameStart = 1;
        for (int i = 1; i <= path.Length; i++)
        {
            if (i < path.Length && path[i] != '/')
            {
                if (!IsAllowed(path[i]))
                    return $"it has the character U+{(int)path[i]:X4} at index {i}";
                continue;
            }

            ReadOnlySpan<char> name = path[nameStart..i];
            if (name.IsEmpty)
                return $"it has an empty name at index {nameStart}";
            if (name is "." or "..")
                return $"it has the relative name '{name}' at index {nameStart}";
            nameStart = i + 1;
        }

        return null;
    }

    /// <summary>Whether the text is a valid name of a znode.</summary>
    public static bool IsName(ReadOnlySpan<char> name)
    {
        foreach (char c in name)
        {
            if (c == '/' || !IsAllowed(c))
                return false;
        }

        return name is not ("" or "." or "..");
    }

    private static bool IsAllowed(char c) =>
        c is (> '\u001f' and < '\u007f') or (> '\u009f' and < '\ud800') or (> '\uf8ff' and < '\ufff0');
}
