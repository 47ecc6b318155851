namespace Coordination.Crush;

/// <summary>Reads and writes the text form of a map, as Ceph's crushtool does.</summary>
public static class CrushText
{
    /// <summary>Reads a map from its text.</summary>
    /// <remarks>
    /// If a device, a type or a bucket's id is declared twice, this throws; crushtool silently takes the last. A rule
    /// may leave out <c>min_size</c> and <c>max_size</c>, as in Ceph 20; Ceph 16 demands them.
    /// </remarks>
    /// <exception cref="CrushFormatException">
    /// The text is invalid. The exception has the line and the column.
    /// </exception>
    /// <example><code>
    /// CrushMap copy = CrushText.Compile(CrushText.Decompile(map)); // Weights may change; CrushBinary keeps them.
    /// </code></example>
    public static CrushMap Compile(ReadOnlySpan<char> text) => new MapCompiler(text).Compile();

    /// <summary>Writes a map as text.</summary>
    /// <remarks>
    /// Weights have five decimals, or three with <see cref="CephRelease.Pacific"/>. Reading either text again may
    /// change them, and so move data: with five decimals, 1.819 (119,209 units of 1/65,536) returns as 119,208. Only
    /// <see cref="CrushBinary"/> keeps weights exactly.
    /// </remarks>
    public static string Decompile(CrushMap map, CephRelease release = CephRelease.Tentacle)
    {
        ArgumentNullException.ThrowIfNull(map);
        return new MapDecompiler(map, release).Decompile();
    }
}
