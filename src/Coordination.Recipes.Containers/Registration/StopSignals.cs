using System.Globalization;

namespace Coordination.Recipes.Containers.Registration;

/// <summary>The numbers of the signals by which containers are asked to stop, on Linux.</summary>
internal static class StopSignals
{
    public const int Term = 15;

    private const int FirstRealTime = 34;
    private const int LastRealTime = 64;

    // The first one has the number 1.
    private static readonly string[] Names =
    [
        "HUP", "INT", "QUIT", "ILL", "TRAP", "ABRT", "BUS", "FPE", "KILL", "USR1", "SEGV", "USR2", "PIPE", "ALRM",
        "TERM", "STKFLT", "CHLD", "CONT", "STOP", "TSTP", "TTIN", "TTOU", "URG", "XCPU", "XFSZ", "VTALRM", "PROF",
        "WINCH", "IO", "PWR", "SYS",
    ];

    /// <summary>Returns the number of a signal, such as <c>SIGQUIT</c>, <c>RTMIN+3</c> or <c>3</c>.</summary>
    public static int NumberOf(string signal)
    {
        if (int.TryParse(signal, CultureInfo.InvariantCulture, out int number))
            return number;
        string name = signal.ToUpperInvariant() is ['S', 'I', 'G', .. var rest] ? rest : signal.ToUpperInvariant();
        return name switch
        {
            ['R', 'T', 'M', 'I', 'N', .. var offset] => FirstRealTime + ToOffset(offset),
            ['R', 'T', 'M', 'A', 'X', .. var offset] => LastRealTime + ToOffset(offset),
            _ => Array.IndexOf(Names, name) is >= 0 and var index ? index + 1 : Term,
        };
    }

    private static int ToOffset(string text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out int offset) ? offset : 0;
}
