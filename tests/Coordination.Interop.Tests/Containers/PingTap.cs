using System.Reflection;
using Coordination.Recipes.Containers.Engines;

namespace Coordination.Interop.Tests.Containers;

/// <summary>Passes all calls on to an engine, and shows the last ping.</summary>
public class PingTap : DispatchProxy // Not sealed: the proxy derives from it.
{
    private IContainerEngine? _inner;

    /// <summary>Ends when the caller of the last ping has its answer.</summary>
    public Task Answered { get; private set; } = Task.CompletedTask;

    /// <summary>The token of the last ping. The caller cancels it when it gives up its connection.</summary>
    public CancellationToken Connection { get; private set; }

    public IContainerEngine Engine => (IContainerEngine)this;

    public static PingTap Of(IContainerEngine inner)
    {
        var tap = (PingTap)Create<IContainerEngine, PingTap>();
        tap._inner = inner;
        return tap;
    }

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
    {
        object? result = targetMethod?.Invoke(_inner, args);
        if (targetMethod?.Name != nameof(IContainerEngine.PingAsync) || result is not ValueTask ping)
            return result;
        var answer = new TaskCompletionSource(); // The caller goes on inside the call that completes it.
        Connection = args is [CancellationToken token] ? token : default;
        Answered = ping.AsTask().ContinueWith(answer.SetFromTask, TaskScheduler.Default);
        return new ValueTask(answer.Task);
    }
}
