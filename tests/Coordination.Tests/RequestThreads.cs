using Coordination.Transports.Tcp.Server.Polling;
using Coordination.Work;

namespace Coordination.Tests;

/// <summary>What tests need of a <see cref="RequestThread"/>.</summary>
internal static class RequestThreads
{
    /// <summary>Whether a server with threads of its own has one on this machine.</summary>
    public static bool HasOne => SocketPoller.IsAvailable && Environment.ProcessorCount < 4;

    /// <summary>Makes the caller's thread one for a moment.</summary>
    public static void Run(IWorkScheduler scheduler, Action action)
    {
        RequestThread.Current = scheduler;
        try
        {
            action();
        }
        finally
        {
            RequestThread.Current = null;
        }
    }
}
