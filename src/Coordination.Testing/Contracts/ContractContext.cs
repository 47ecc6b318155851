using System.Collections.Immutable;
using Coordination.Requests;
using Coordination.Testing.Contracts.Cases;
using Coordination.Transports;
using Coordination.Work;

namespace Coordination.Testing.Contracts;

/// <summary>The tools of a contract case: a client, a path of its own, and more clients on request.</summary>
public sealed class ContractContext : IAsyncDisposable
{
    private static readonly ZPath Prefix = "/contract-";
    private static readonly TimeSpan LookAgain = TimeSpan.FromMilliseconds(20);

    // The time-out of sessions that must not end while a case runs, however slow the machine is.
    private static readonly TimeSpan LongTime = TimeSpan.FromSeconds(30);

    private readonly ContractHost _host;
    private readonly ITransport _transport;
    private readonly bool _identifies;
    private readonly List<IAsyncDisposable> _opened = [];
    private ICoordinationClient? _client;
    private ImmutableList<string> _awaited = []; // Waits may overlap.

    internal ContractContext(ContractHost host, ContractNeeds needs)
    {
        _host = host;
        _transport = new WitnessTransport(host.Transport, Witness);
        _identifies = needs.HasFlag(ContractNeeds.RequiredIdentity);
    }

    /// <summary>The answers and refusals so far.</summary>
    internal Witness Witness { get; } = new();

    /// <summary>A client without a chroot.</summary>
    public ICoordinationClient Client => _client ?? throw new InvalidOperationException("The case has not begun.");

    /// <summary>The case's own znode, empty at first. The case creates all its znodes below it.</summary>
    public ZPath Root { get; private set; }

    /// <summary>The clock of all clients.</summary>
    public TimeProvider TimeProvider => _host.TimeProvider;

    /// <summary>
    /// The session time-out and the time to live for sessions and znodes that are to expire during the case.
    /// </summary>
    public TimeSpan ShortTime => _host.ShortTime;

    /// <summary>
    /// The session time-out and the time to live for sessions and znodes that are to survive the case. It is longer, as
    /// a machine may be slow.
    /// </summary>
    internal TimeSpan SafeTime => ShortTime * 3;

    /// <summary>Connects another client. The case may dispose it; otherwise it is disposed with the case.</summary>
    public async ValueTask<ICoordinationClient> ConnectAsync(CoordinationClientOptions? options = null)
    {
        CoordinationClient client = Start(_transport, options);
        await client.WaitForConnectionAsync().ConfigureAwait(false);
        return client;
    }

    /// <summary>Connects another client through a link that the case can cut.</summary>
    internal async ValueTask<(ICoordinationClient Client, FaultTransport Link)> ConnectByLinkAsync(
        CoordinationClientOptions? options = null)
    {
        FaultTransport link = MakeLink();
        CoordinationClient client = Start(link, options);
        await client.WaitForConnectionAsync().ConfigureAwait(false);
        return (client, link);
    }

    /// <summary>Starts another client that cannot connect.</summary>
    internal ICoordinationClient StartCutOff(CoordinationClientOptions? options = null)
    {
        FaultTransport link = MakeLink();
        link.Partition();
        return Start(link, options);
    }

    /// <summary>Calls an operation, and records its error if no server answered.</summary>
    internal async Task CallAsync(
        ClientOperation operation, ICoordinationClient client, ZPath path, CallChoices choices)
    {
        try
        {
            await operation.Run(client, path, choices).ConfigureAwait(false);
        }
        catch (CoordinationException ended)
        {
            if (!operation.IsComposed)
                Witness.Note(operation.OpCode, ended.Code);
            throw;
        }
    }

    /// <summary>Opens a connection with its own session, for requests that no client sends.</summary>
    public async ValueTask<BareConnection> OpenAsync(
        SessionTicket ticket = default, TimeSpan? timeout = null, Zxid lastZxid = default)
    {
        var connection = new BareConnection(_host.TimeProvider);
        _opened.Add(connection);
        await connection.ConnectAsync(_transport, ticket, timeout ?? LongTime, lastZxid).ConfigureAwait(false);
        if (!_identifies)
            await SyncAsync(connection).ConfigureAwait(false);
        return connection;
    }

    /// <summary>
    /// Waits until a connection sees all earlier changes. Without it, its replica may be a little behind the others.
    /// </summary>
    internal static Task SyncAsync(BareConnection connection) => connection.SendAsync(new SyncRequest(ZPath.Root));

    /// <summary>Waits for a time.</summary>
    public ValueTask DelayAsync(TimeSpan time) => _host.TimeProvider.DelayAsync(time);

    /// <summary>Waits until a condition is true.</summary>
    /// <exception cref="ContractBrokenException">
    /// The condition did not become true within the host's patience.
    /// </exception>
    public async Task WaitUntilAsync(Func<Task<bool>> isSo, string what)
    {
        ArgumentNullException.ThrowIfNull(isSo);
        long begin = _host.TimeProvider.GetTimestamp();
        ImmutableInterlocked.Update(ref _awaited, all => all.Add(what));
        try
        {
            while (!await isSo().ConfigureAwait(false))
            {
                if (_host.TimeProvider.GetElapsedTime(begin) > _host.Patience.Finite())
                    throw NotHappened(what);
                await DelayAsync(LookAgain).ConfigureAwait(false);
            }
        }
        finally
        {
            ImmutableInterlocked.Update(ref _awaited, all => all.Remove(what));
        }
    }

    /// <summary>Closes everything that the case opened.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (IAsyncDisposable opened in _opened)
            await opened.DisposeAsync().ConfigureAwait(false);
    }

    /// <summary>The failure of a case that takes too long. It names the condition that the case waits for.</summary>
    internal ContractBrokenException TimeIsUp() => Volatile.Read(ref _awaited) is [var what, ..]
        ? NotHappened(what) : new ContractBrokenException($"Not shown within {_host.Patience}.");

    internal async Task BeginAsync()
    {
        var options = new CoordinationClientOptions { SessionTimeout = LongTime };
        if (_identifies)
            options.Auth.Add(AclCases.OwnerCredentials);
        _client = await ConnectAsync(options).ConfigureAwait(false);
        Root = await Client.CreateAsync(Prefix, mode: CreateMode.PersistentSequential).ConfigureAwait(false);
    }

    internal async Task EndAsync()
    {
        ICoordinationClient client = await AclCases.OwnerAsync(this).ConfigureAwait(false);
        await client.DeleteRecursiveAsync(Root).ConfigureAwait(false);
    }

    /// <summary>Everything below the case's path as text, to show that nothing was changed.</summary>
    internal async Task<string> DescribeAsync()
    {
        ICoordinationClient client = Client;
        await client.SyncAsync(Root).ConfigureAwait(false);
        var lines = new List<string>();
        await DescribeAsync(client, Root, lines).ConfigureAwait(false);
        return string.Join('\n', lines);
    }

    private ContractBrokenException NotHappened(string what) =>
        new($"After {_host.Patience} this did not happen: {what}.");

    private FaultTransport MakeLink() =>
        new(_transport, Faults.None, (ulong)_opened.Count, _host.TimeProvider);

    private CoordinationClient Start(ITransport transport, CoordinationClientOptions? options)
    {
        options ??= new CoordinationClientOptions { SessionTimeout = LongTime };
        options.TimeProvider = _host.TimeProvider;
        options.Random ??= new SeededRandom((ulong)_opened.Count);
        CoordinationClient client = CoordinationClient.Start([transport], options);
        _opened.Add(client);
        return client;
    }

    private static async Task DescribeAsync(ICoordinationClient client, ZPath path, List<string> lines)
    {
        try
        {
            ZNode znode = await client.GetAsync(path).ConfigureAwait(false);
            lines.Add($"{path} {znode.Stat} {Convert.ToHexString(znode.Data.Span)}");
            ZChildren children = await client.GetChildrenAsync(path).ConfigureAwait(false);
            foreach (string name in children.Names.Order(StringComparer.Ordinal))
                await DescribeAsync(client, path / name, lines).ConfigureAwait(false);
        }
        catch (RequestRejectedException hidden)
        {
            lines.Add($"{path} {hidden.Code}");
        }
    }
}
