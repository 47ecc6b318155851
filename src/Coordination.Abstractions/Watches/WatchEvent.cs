namespace Coordination;

/// <summary>
/// A change that a watch reports. A client gets events in the order of the changes, and gets each event before any
/// answer that shows the change. After a reconnect an event may come later: if the server is too busy to arm the watch
/// at once, or if the client has to read what it has missed. <see cref="WatchOptions.IncludeProgress"/> tells up to
/// which change all events have come.
/// </summary>
/// <param name="Type">The kind of change.</param>
/// <param name="Path">The path of the changed znode, relative to the client's chroot.</param>
/// <param name="Zxid">The zxid of the change; null if the server does not send it, as Apache ZooKeeper before
/// 3.9.</param>
/// <param name="State">The state of the connection when the client got the event.</param>
/// <param name="Coalesced">Whether the event stands for several changes that are not reported one by one.</param>
/// <param name="Stat">The stat of the znode if the type is <see cref="WatchEventType.Existing"/>, else null.</param>
public sealed record WatchEvent(
    WatchEventType Type,
    ZPath Path,
    Zxid? Zxid = null,
    ConnectionState State = ConnectionState.Connected,
    bool Coalesced = false,
    Stat? Stat = null);
