using Coordination.Contract.Tests.Hosts;
using Coordination.Requests;
using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Testing.Contracts.Cases;

namespace Coordination.Contract.Tests.Operations;

/// <summary>
/// Which contract cases exercise which operation of ZooKeeper, by what was sent while they ran: <c>dotnet run --project
/// tests/Coordination.Contract.Tests -- operations</c>.
/// </summary>
internal static class OperationReport
{
    /// <summary>The word that asks for it.</summary>
    public const string Command = "operations";

    /// <summary>What no typed request carries, and where it is tested.</summary>
    private static readonly IReadOnlyDictionary<OpCode, string> Elsewhere = new Dictionary<OpCode, string>
    {
        [OpCode.Notification] = "servers send it: `WatchCases`, `StreamCases`",
        [OpCode.Error] = "stands for what failed in a multi: `MultiCases`",
        [OpCode.GetChildren] = "an older `GetChildren2`: `TreeDifferentialTests`, `JavaClientDifferentialTests`",
        [OpCode.SetWatches] = "an older `SetWatches2`: the same",
        [OpCode.DeleteContainer] = "the ensemble's own: `CreateModeCases`, `ReapingTests`",
        [OpCode.CreateSession] = "connecting: `SessionCases`, `TrapCases`",
        [OpCode.Sasl] = "the wire's own: `SaslTests`",
    };

    /// <summary>How a client sends what is no call of its own.</summary>
    private static readonly IReadOnlyDictionary<OpCode, string> Within = new Dictionary<OpCode, string>
    {
        [OpCode.Check] = "in a transaction",
        [OpCode.RemoveWatches] = "disposing a stream or a one-shot watch",
        [OpCode.CloseSession] = "disposing the client",
        [OpCode.SetWatches2] = "by itself, after a reconnect",
        [OpCode.Ping] = "by itself, when it is idle",
    };

    public static async Task PrintAsync(TextWriter output)
    {
        // What every case does before and after.
        CaseRun frame = await CaseRun.OfAsync(ContractCases.Case("Nothing", _ => Task.CompletedTask));
        List<CaseRun> runs = [];
        foreach (ContractCase contract in ContractCases.For(OnVirtualTime.Offers))
            runs.Add((await CaseRun.OfAsync(contract)).Beyond(frame));

        await output.WriteLineAsync("| Operation | By a client | Cases | Errors, each with a case | Such as |");
        await output.WriteLineAsync("|---|---|---|---|---|");
        foreach (OpCode operation in Enum.GetValues<OpCode>().Order())
            await output.WriteLineAsync($"| {operation} | {Describe(operation, runs)} |");
    }

    private static string Describe(OpCode operation, List<CaseRun> runs)
    {
        if (Elsewhere.TryGetValue(operation, out string? where))
            return $"| | | {where}";

        CaseRun[] with = [.. runs.Where(run => run.Answers.ContainsKey(operation))];
        string[] methods =
        [
            .. ClientOperation.All.Where(each => each.OpCode == operation).Select(each => each.Name),
        ];
        int errors = ContractTable.Refusals.Where(refusal => refusal.Operation == operation).Distinct().Count();
        string plainest = with.MinBy(run => (run.Refusals, run.Answers.Values.Sum()))!.Name; // Not null: each has some.
        string client = methods is [] ? Within[operation] : string.Join(", ", methods);
        return $"{client} | {with.Length} | {errors} | {plainest}";
    }

    /// <param name="Name">The case.</param>
    /// <param name="Answers">How many requests of each kind were answered.</param>
    /// <param name="Refusals">How many errors there were among them.</param>
    private sealed record CaseRun(string Name, IReadOnlyDictionary<OpCode, int> Answers, int Refusals)
    {
        public static async Task<CaseRun> OfAsync(ContractCase contract)
        {
            var witness = new Witness();
            await Simulation.RunAsync(1, simulation =>
                OnVirtualTime.RunAsync(contract, simulation, transport => new WitnessTransport(transport, witness)));
            return new CaseRun(
                contract.Name,
                Enum.GetValues<OpCode>().ToDictionary(operation => operation, witness.AnswersTo),
                witness.Refusals.Count());
        }

        public CaseRun Beyond(CaseRun frame) => this with
        {
            Answers = Answers.Where(each => each.Value > frame.Answers[each.Key])
                .ToDictionary(each => each.Key, each => each.Value - frame.Answers[each.Key]),
        };
    }
}
