using System.Collections;
using System.Reflection;
using Coordination.Tests.Client;
using Coordination.Tests.Recipes.Containers.Registration;
using Coordination.Tests.Recipes.Containers.Running;
using Coordination.Tests.Recipes.Counters;
using Coordination.Tests.Recipes.Election;
using Coordination.Tests.Recipes.Naming;
using Coordination.Tests.Recipes.Placement.Following;
using Coordination.Tests.Recipes.Pooling;
using Coordination.Tests.Recipes.WaitingLine;

namespace Coordination.Tests.Recipes;

/// <summary>
/// The suites of the recipes once more, above a replica with its log, or above three: every test there whose ensemble
/// is a <see cref="ServedEnsemble"/>. By default one in ten of them; at a higher scale all.
/// </summary>
[Trait("Category", "Replicated")]
public sealed class ReplicatedSuiteTests
{
    private const string Suites = "Coordination.Tests.Recipes.";
    private const int ShareByDefault = 10;

    // Those that draw their arguments have other attributes, and ask for no ensemble.
    private static readonly HashSet<Type> Marks = [typeof(FactAttribute), typeof(TheoryAttribute)];

    // They ask for their ensemble inside a simulation. All others have an InMemoryClient.
    private static readonly HashSet<Type> Simulated =
    [
        typeof(BusyServerTests), typeof(TurnWaiterTests), typeof(PlacementClusterTests), typeof(FairnessTests),
        typeof(OvertimeTests), typeof(OutageTests), typeof(PoolInTimeTests),
        typeof(ContainerRegistrarTests), typeof(FlappingTests), typeof(SessionTests), typeof(TenantAclTests),
        typeof(ContainerRunnerTests), typeof(CutOffRunnerTests), typeof(EngineLossReportTests),
        typeof(HastyRemovalTests), typeof(RunnerObstacleTests),
    ];

    private static readonly Dictionary<string, MethodInfo> All = typeof(ReplicatedSuiteTests).Assembly.GetTypes()
        .Where(type => type.FullName!.StartsWith(Suites, StringComparison.Ordinal) // Not null: it is no parameter.
            && (Simulated.Contains(type) || HasClient(type)))
        .SelectMany(type => type.GetMethods().Where(IsTest))
        .ToDictionary(NameOf, StringComparer.Ordinal);

    public static TheoryData<string> Tests =>
    [
        .. All.Keys.Order(StringComparer.Ordinal)
            .Where((_, index) => TestScale.Factor > 1 || index % ShareByDefault == 0),
    ];

    [Theory, MemberData(nameof(Tests))]
    public async Task Holds_above_a_replica(string test)
    {
        ServedEnsemble.IsReplicated = true;
        foreach (object?[] arguments in ArgumentsOf(All[test]))
            await RunAsync(All[test], arguments);
    }

    private static async Task RunAsync(MethodInfo method, object?[] arguments)
    {
        object suite = Activator.CreateInstance(ClassOf(method))!; // Not null: it is a class.
        try
        {
            object? result = method.Invoke(suite, BindingFlags.DoNotWrapExceptions, null, arguments, null);
            if (result is Task running)
                await running;
        }
        finally
        {
            (suite as IDisposable)?.Dispose();
        }
    }

    /// <summary>What a theory is called with, call by call; a fact is called once, with nothing.</summary>
    private static List<object?[]> ArgumentsOf(MethodInfo method)
    {
        var calls = new List<object?[]>();
        foreach (Attribute attribute in method.GetCustomAttributes())
        {
            if (attribute is InlineDataAttribute inline)
                calls.Add(inline.Data ?? []);
            else if (attribute is MemberDataAttribute member)
                calls.AddRange(RowsOf(ClassOf(method), member.MemberName));
        }

        if (calls.Count == 0)
            calls.Add([]);
        return calls;
    }

    private static IEnumerable<object?[]> RowsOf(Type type, string property)
    {
        var rows = (IEnumerable)type.GetProperty(property)!.GetValue(null)!; // Not null: the theory itself needs it.
        return rows.OfType<ITheoryDataRow>().Select(row => row.GetData());
    }

    // GetFields leaves out the private fields of base classes.
    private static bool HasClient(Type type) =>
        type.GetFields(BindingFlags.Instance | BindingFlags.NonPublic)
            .Any(field => field.FieldType == typeof(InMemoryClient))
        || (type.BaseType is { } parent && HasClient(parent));

    private static bool IsTest(MethodInfo method) =>
        method.GetCustomAttributes().Any(attribute => Marks.Contains(attribute.GetType()));

    private static string NameOf(MethodInfo method) =>
        $"{ClassOf(method).FullName![Suites.Length..]}.{method.Name}"; // Not null: as above.

    private static Type ClassOf(MethodInfo method) => method.ReflectedType!; // Not null: it was found there.
}
