using System.Text.Json.Serialization;
using Coordination.Internal;
using Coordination.Requests;

namespace Coordination;

/// <summary>A znode at one moment: its path, its data and its <see cref="Coordination.Stat"/>.</summary>
public readonly struct ZNode
{
    private readonly GetDataResponse _answer;

    /// <summary>Creates a znode from its path and the ensemble's answer.</summary>
    public ZNode(ZPath path, GetDataResponse answer)
    {
        ArgumentNullException.ThrowIfNull(answer);
        Path = path;
        _answer = answer;
    }

    /// <summary>Creates a znode from its parts, as a test or a serializer does. The data is not copied.</summary>
    [JsonConstructor]
    public ZNode(ZPath path, ReadOnlyMemory<byte> data, Stat stat)
        : this(path, new GetDataResponse(data, stat))
    {
    }

    /// <summary>The path of the znode, relative to the client's chroot.</summary>
    public ZPath Path { get; }

    /// <summary>The data of the znode. Nothing changes this memory, so you need not copy it.</summary>
    public ReadOnlyMemory<byte> Data => _answer.Data;

    /// <summary>The versions, times and owner of the znode.</summary>
    public Stat Stat => _answer.Stat;

    /// <summary>Returns the data as text in UTF-8; an empty string if there is no data.</summary>
    /// <exception cref="InvalidDataException">The data is not UTF-8.</exception>
    public string GetText() => TextData.ToText(Data, $"'{Path}'");
}
