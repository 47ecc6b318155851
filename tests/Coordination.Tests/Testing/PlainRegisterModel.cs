using Coordination.Testing;

namespace Coordination.Tests.Testing;

/// <summary>A model as a user writes it: a number without a version. A write may store what is there already.</summary>
internal sealed class PlainRegisterModel : SequentialModel<int>
{
    public override string Name => "plain register";

    public override int Initial => 0;

    public int Steps { get; private set; }

    public override bool Covers(HistoryOperation operation) => operation.Input is Write or Read;

    public override bool TryStep(int state, HistoryOperation operation, out int next)
    {
        Steps++;
        next = operation.Input is Write write ? write.Value : state;
        return operation.Output is not int seen || seen == state;
    }

    public readonly record struct Write(int Value);

    public readonly record struct Read;
}
