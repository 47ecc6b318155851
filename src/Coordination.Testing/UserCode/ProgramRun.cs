using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;

namespace Coordination.Testing.UserCode;

/// <summary>Runs the entry point of a program. An asynchronous one blocks until the program has ended.</summary>
internal static class ProgramRun
{
    /// <summary>Why a trimmed application cannot run programs.</summary>
    public const string NotTrimmed = "A trimmed application may lack what the program needs.";

    [RequiresUnreferencedCode(NotTrimmed)]
    public static Task<int> StartAsync(UserProcess process, Assembly program, string[] arguments)
    {
        string? name = program.GetName().Name;
        if (program.EntryPoint is null)
            throw new ArgumentException($"{name} has no entry point.", nameof(program));
        if (!IsRewritten(program))
        {
            throw new ArgumentException(
                $"{name} is not simulated. Set SimulateUserCode to true in the test project, and reference the project "
                + "of the program there.",
                nameof(program));
        }

        // A copy of its own, because a new process has new static fields.
        var memory = new AssemblyLoadContext(name, isCollectible: true);
        Assembly copy = memory.LoadFromAssemblyPath(Path.Combine(AppContext.BaseDirectory, name + ".dll"));
        MethodInfo entry = copy.EntryPoint!; // Not null: the program has one, as seen above.
        object?[] parameters = entry.GetParameters().Length == 0 ? [] : [arguments];
        return Task.Factory.StartNew(
            () => Run(entry, parameters), CancellationToken.None, TaskCreationOptions.HideScheduler, process.Scheduler);
    }

    /// <summary>Whether the ordinary code of an assembly runs in simulations.</summary>
    public static bool IsRewritten(Assembly assembly) =>
        assembly.CustomAttributes.Any(data => data.AttributeType == typeof(IgnoresAccessChecksToAttribute));

    private static int Run(MethodInfo entry, object?[] parameters) =>
        entry.Invoke(null, BindingFlags.DoNotWrapExceptions, binder: null, parameters, culture: null) is int exitCode
            ? exitCode
            : 0;
}
