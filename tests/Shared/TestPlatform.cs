using Xunit.Sdk;

namespace Coordination;

/// <summary>Reports a test as skipped on an operating system that lacks what it tests.</summary>
internal static class TestPlatform
{
    /// <summary>Returns the exception that skips the test.</summary>
    /// <param name="system">The operating systems on which the test runs.</param>
    public static Exception Needs(string system) => SkipException.ForSkip($"Skipped, because it needs {system}.");
}
