using Coordination.Transports;

namespace Coordination.Protocol;

/// <summary>
/// The extension by which clients and servers of this library recognize each other: <c>COOR</c>, a version and a set of
/// features. It follows the last field of ConnectRequest and ConnectResponse.
/// </summary>
/// <remarks>
/// <para>Other clients and servers ignore bytes after the fields that they know. Apache ZooKeeper 3.8 does so in both
/// directions.</para>
/// <para>A feature can have fields. They follow the first eight bytes in the order of the bits. Each side reads the
/// fields of the features that it knows and ignores the rest, so a new feature must use the next bit.</para>
/// </remarks>
/// <param name="Version">The version of the extension, from 1.</param>
/// <param name="Features">The features as bits. 1 is <see cref="AnswersRemembered"/>, 2 tells that the longest
/// accepted frame follows, and 4 that the client reads receipts for pings. Unknown bits are ignored.</param>
public readonly record struct WireExtension(ushort Version, ushort Features)
{
    /// <summary>The length of the encoded extension in bytes, without the fields of its features.</summary>
    public const int Length = 8;

    /// <summary>The version that this library uses.</summary>
    public const ushort CurrentVersion = 1;

    /// <summary>
    /// The feature of remembered answers. A server that sets it keeps the answers of the session until the client
    /// acknowledges them. A client that sets it acknowledges answers.
    /// </summary>
    /// <remarks>
    /// The server adds four bytes: <see cref="ConnectResponse.LastXid"/>. If a client of another library has opened the
    /// session, no answers are kept, even after a client of this library has taken it over.
    /// </remarks>
    public const ushort AnswersRemembered = 1;

    /// <summary>
    /// The feature of a frame limit: <see cref="MaxFrameBytes"/> follows as four bytes. A server sets it only if the
    /// client has set it.
    /// </summary>
    internal const ushort FrameLimit = 2;

    /// <summary>The feature of a client that reads a <see cref="PingReceipt"/>. It has no fields.</summary>
    internal const ushort PingReceipts = 4;

    /// <summary>
    /// The longest frame that the sender accepts, in bytes without the four bytes of its length; 0 if it is unknown.
    /// </summary>
    internal int MaxFrameBytes { get; init; }

    /// <summary>The extension that clients send.</summary>
    public static WireExtension Current => new(CurrentVersion, AnswersRemembered);

    /// <summary>
    /// Returns the extension that servers send. <paramref name="answers"/> tells whether the answers of the session are
    /// kept.
    /// </summary>
    public static WireExtension Remembering(bool answers) =>
        new(CurrentVersion, answers ? AnswersRemembered : (ushort)0);

    /// <summary>Returns the dialect of a connection with a peer that has sent this extension, or none.</summary>
    public static WireDialect DialectOf(WireExtension? extension) =>
        extension is { Version: >= CurrentVersion } ? WireDialect.Coordination : WireDialect.Apache;

    /// <summary>Returns the extension with a frame limit.</summary>
    internal WireExtension Taking(int maxFrameBytes) => With(FrameLimit) with { MaxFrameBytes = maxFrameBytes };

    internal WireExtension With(ushort feature) => this with { Features = (ushort)(Features | feature) };

    internal bool Has(ushort feature) => (Features & feature) != 0;
}
