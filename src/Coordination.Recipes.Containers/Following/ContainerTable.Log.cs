using Coordination.Recipes.Containers.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Containers.Following;

internal sealed partial class ContainerTable
{
    private static partial class Log
    {
        [LoggerMessage(EventIds.LabelUnusable, LogLevel.Warning,
            "The container '{Name}' has a label that cannot be used: {Reason}.")]
        public static partial void LabelUnusable(ILogger logger, string name, string reason);
    }
}
