using Coordination.Load.Servers;

namespace Coordination.Load.Herds;

/// <summary>Many clients of one cluster. Each has a session of its own, and knows all members.</summary>
internal sealed class Herd : IAsyncDisposable
{
    private static readonly ParallelOptions InTurns = new() { MaxDegreeOfParallelism = 50 };

    private readonly CancellationToken[] _sessionsLost;
    private int _done;

    private Herd(LoadServer cluster, CoordinationClient[] clients)
    {
        Cluster = cluster;
        Operator = clients[0];
        Clients = clients[1..];
        _sessionsLost = [.. Clients.Select(static client => client.Session.Lost)];
    }

    /// <summary>The znode that all clients use.</summary>
    public static ZPath Path { get; } = "/herd";

    public LoadServer Cluster { get; }

    /// <summary>One more client, which makes the changes that the others wait for.</summary>
    public CoordinationClient Operator { get; }

    public IReadOnlyList<CoordinationClient> Clients { get; }

    /// <summary>How many clients have finished the work of <see cref="FinishAsync"/>.</summary>
    public int Done => Volatile.Read(ref _done);

    /// <summary>The watch of each client, if the case has one. It ends with the last event.</summary>
    public IReadOnlyList<Task> Watches { get; set; } = [];

    public int LostSessions => _sessionsLost.Count(static lost => lost.IsCancellationRequested);

    public static async Task<Herd> ConnectAsync(LoadServer cluster, int count)
    {
        string members = string.Join(',', cluster.EndPoints);
        var clients = new CoordinationClient[count + 1];
        await Parallel.ForAsync(0, clients.Length, InTurns, async (i, token) =>
            clients[i] = await CoordinationClient.ConnectAsync(members, cancellationToken: token));
        return new Herd(cluster, clients);
    }

    /// <summary>Lets all clients begin a piece of work at once.</summary>
    /// <param name="work">Gets a client and its number.</param>
    public Task EachAsync(Func<CoordinationClient, int, Task> work) =>
        Task.WhenAll(Clients.Select((client, number) => Task.Run(() => work(client, number))));

    /// <summary>As <see cref="EachAsync"/>, for the last piece of a case.</summary>
    public Task FinishAsync(Func<CoordinationClient, int, Task> work) => EachAsync(async (client, number) =>
    {
        await work(client, number);
        Interlocked.Increment(ref _done);
    });

    public async ValueTask DisposeAsync() =>
        await Task.WhenAll(Clients.Append(Operator).Select(static client => client.DisposeAsync().AsTask()));
}
