using System.Globalization;

namespace Coordination.Testing;

/// <summary>
/// A counter that begins at zero. An answer is a number of any type, or its text; other answers fail the check. A
/// refused operation changes nothing.
/// </summary>
public sealed class CounterModel : SequentialModel<long>
{
    internal CounterModel()
    {
    }

    /// <inheritdoc />
    public override string Name => "counter";

    /// <inheritdoc />
    public override long Initial => 0;

    /// <inheritdoc />
    public override bool Covers(HistoryOperation operation) => operation.Input is Add or Read;

    /// <inheritdoc />
    public override bool TryStep(long state, HistoryOperation operation, out long next)
    {
        next = state + DeltaOf(operation);
        return operation.Output is null || ValueOf(operation) == next;
    }

    /// <inheritdoc />
    public override bool ChangesNothing(HistoryOperation operation) => DeltaOf(operation) == 0;

    private static long DeltaOf(HistoryOperation operation) =>
        operation is { Input: Add add, Code: ErrorCode.Ok } ? add.Delta : 0;

    // The text is the one form that all types of numbers have.
    private static decimal ValueOf(HistoryOperation operation)
    {
        if (operation.Output is long value)
            return value;
        string? text = Convert.ToString(operation.Output, CultureInfo.InvariantCulture);
        return decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number)
            ? number
            : throw new CheckFailedException(
                $"The counter '{operation.Key}' has an answer of the type {operation.Output?.GetType()}: {operation}. "
                + "Record its value as a number, or null if the caller does not learn it.");
    }

    /// <summary>Adds to the counter. The answer is the new value, or null if the caller does not learn it.</summary>
    public readonly record struct Add(long Delta);

    /// <summary>Reads the value.</summary>
    public readonly record struct Read;
}
