using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.VirtualIp.Packets;

internal sealed partial class RawVrrpNetwork
{
    private static partial class Log
    {
        [LoggerMessage(EventIds.NotSent, LogLevel.Warning,
            "Advertisements to {Destination} do not leave through {Name}: {Reason}.")]
        public static partial void NotSent(ILogger logger, string destination, string name, string reason);

        [LoggerMessage(EventIds.NotJoined, LogLevel.Warning, "VRRP does not run on {Name}: {Reason}")]
        public static partial void NotJoined(ILogger logger, string name, string reason);

        [LoggerMessage(EventIds.SourceNotOwn, LogLevel.Warning,
            "Advertisements come from {Source}, but this host does not have that address. If a peer has it, that peer "
            + "drops them, and both hosts own the virtual address.")]
        public static partial void SourceNotOwn(ILogger logger, string source);
    }
}
