namespace Coordination.Testing;

/// <summary>An exception of work in the background, which the library or a host has caught.</summary>
/// <param name="At">The virtual time.</param>
/// <param name="Process">The process of the work.</param>
/// <param name="Error">The exception.</param>
internal sealed record CaughtException(TimeSpan At, string Process, Exception Error)
{
    // Test frameworks share no base class. These are from xUnit, NUnit, TUnit, MSTest, VSTest and the usual libraries.
    private static readonly string[] Assertions =
    [
        "XunitException", "AssertionException", "MultipleAssertException", "AssertFailedException",
        "ShouldAssertException", "AssertionFailedException", "DebugAssertException", nameof(CheckFailedException),
    ];

    /// <summary>The failed assertion in an exception; null if there is none.</summary>
    public static Exception? FindAssertion(Exception error)
    {
        if (error is AggregateException many)
            return many.InnerExceptions.Select(FindAssertion).FirstOrDefault(static found => found is not null);
        for (Type? type = error.GetType(); type is not null; type = type.BaseType)
        {
            if (Assertions.Contains(type.Name))
                return error;
        }

        return null;
    }
}
