using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

internal sealed partial class MemberChanges
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.MemberReplaced,
            LogLevel.Warning,
            "Replica {Self} removes the silent member {Member} at {Address}. A replica with an empty directory at "
            + "{NewAddress} has asked for its number.")]
        public static partial void Replaces(ILogger logger, byte self, byte member, string address, string newAddress);
    }
}
