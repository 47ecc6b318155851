using Coordination.Samples.Recipes.CommandLine;
using Coordination.Samples.Recipes.Commands;

namespace Coordination.Samples.Recipes;

/// <summary>A sub-command with its arguments.</summary>
internal abstract class RecipeCommand
{
    private static readonly Dictionary<string, Func<Arguments, RecipeCommand>> All = new(StringComparer.Ordinal)
    {
        ["lock"] = static arguments => new LockCommand(arguments),
        ["semaphore"] = static arguments => new SemaphoreCommand(arguments),
        ["multilock"] = static arguments => new MultiLockCommand(arguments),
        ["elect"] = static arguments => new ElectCommand(arguments),
        ["config"] = static arguments => new ConfigCommand(arguments),
        ["counter"] = static arguments => new CounterCommand(arguments),
        ["member"] = static arguments => new MemberCommand(arguments),
        ["register"] = static arguments => new RegisterCommand(arguments),
        ["resolve"] = static arguments => new ResolveCommand(arguments),
        ["partition"] = static arguments => new PartitionCommand(arguments),
        ["cache"] = static arguments => new CacheCommand(arguments),
        ["barrier"] = static arguments => new BarrierCommand(arguments),
        ["queue"] = QueueCommand.Take,
        ["watch"] = static arguments => new WatchCommand(arguments),
    };

    /// <summary>The names of all sub-commands, for the message if none is given.</summary>
    public static string Names => string.Join(", ", All.Keys);

    /// <summary>Whether the id of the process becomes the name of a znode.</summary>
    public virtual bool NamesZnodeById => false;

    /// <summary>Whether an output that fails ends the process. A command under a lock goes on without it.</summary>
    public virtual bool NeedsReader => true;

    /// <summary>Reads the arguments of the sub-command of this name.</summary>
    public static RecipeCommand Take(string name, Arguments arguments) =>
        All.TryGetValue(name, out Func<Arguments, RecipeCommand>? take)
            ? take(arguments)
            : throw new UsageException($"{name} is no sub-command; these are: {Names}");

    /// <summary>Prints what is known while no server answers yet. By default nothing.</summary>
    public virtual Task RunOfflineAsync(Shell shell, ICoordinationClient client) => Task.CompletedTask;

    /// <summary>Runs until the work is done or the process is told to stop. Returns the exit code.</summary>
    public abstract Task<int> RunAsync(Shell shell, ICoordinationClient client);
}
