namespace Coordination.Testing;

/// <summary>An exception of work in the background, which the library or a host has caught.</summary>
/// <param name="At">The virtual time.</param>
/// <param name="Process">The process of the work.</param>
/// <param name="Error">The exception.</param>
internal sealed record CaughtException(TimeSpan At, string Process, Exception Error)
{
    /// <summary>
    /// The failed assertion in an exception; null if there is none. Test frameworks share no base class, so the names
    /// decide: those of NUnit, MSTest, TUnit and Shouldly contain "Assert", and xUnit has one base class.
    /// </summary>
    public static Exception? FindAssertion(Exception error)
    {
        if (error is AggregateException many)
            return many.InnerExceptions.Select(FindAssertion).FirstOrDefault(static found => found is not null);
        for (Type? type = error.GetType(); type is not null; type = type.BaseType)
        {
            if (type == typeof(CheckFailedException) || type.Name == "XunitException"
                || type.Name.Contains("Assert", StringComparison.Ordinal))
                return error;
        }

        return null;
    }
}
