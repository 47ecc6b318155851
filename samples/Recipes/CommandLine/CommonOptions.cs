using Coordination.Transports.Tcp.Client;

namespace Coordination.Samples.Recipes.CommandLine;

/// <summary>The options of every sub-command.</summary>
/// <param name="Connect">The servers; null for an ensemble in this process.</param>
/// <param name="Id">The name of this contender.</param>
/// <param name="SessionTimeout">The session time-out to ask for.</param>
/// <param name="Wait">The longest time to wait for a server; zero for ever.</param>
/// <param name="Once">Whether to end when the session is lost.</param>
/// <param name="Logs">Whether the warnings of the library go to standard error.</param>
internal sealed record CommonOptions(
    ConnectionString? Connect, string Id, TimeSpan SessionTimeout, TimeSpan Wait, bool Once, bool Logs)
{
    private const int DefaultSessionMs = 10_000;
    private const int MostSessionMs = 86_400_000;
    private const int DefaultWaitMs = 30_000;

    public static CommonOptions Take(Arguments arguments)
    {
        ConnectionString? connect = null;
        if (arguments.TakeOption("--connect") is { } text && !ConnectionString.TryParse(text, out connect))
            throw new UsageException($"--connect: '{text}' is no connection string");
        return new CommonOptions(
            connect,
            arguments.TakeOption("--id") ?? $"{Environment.MachineName}-{Environment.ProcessId}",
            TimeSpan.FromMilliseconds(arguments.TakeNumber("--session-ms", DefaultSessionMs, least: 50, MostSessionMs)),
            TimeSpan.FromMilliseconds(arguments.TakeNumber("--wait-ms", DefaultWaitMs)),
            arguments.TakeFlag("--once"),
            arguments.TakeFlag("--log"));
    }
}
