using Coordination.Recipes.Containers.Diagnostics;
using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Following;
using Coordination.Recipes.Containers.Instances;
using Coordination.Recipes.Containers.Records;
using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.KeptEphemerals;
using Coordination.Recipes.Snapshots;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Containers.Registration;

/// <summary>
/// Registers the running containers of one engine in the tree, and keeps the registrations true until it is disposed.
/// </summary>
/// <remarks>
/// <b>Suspended</b>: the registrations stand while the session does, and the newest state is written after the
/// reconnect. <b>Lost</b>: all containers are registered again in the next session. A registrar that resumes the
/// session of its predecessor leaves the registrations as they are. <b>Two registrars of one host</b>: the later one
/// takes over.
/// </remarks>
/// <example><code>
/// await using ContainerRegistrar registrar = ContainerRegistrar.Start(client, engine);
/// await registrar.WaitUntilSyncedAsync();
/// </code></example>
public sealed partial class ContainerRegistrar : IAsyncDisposable
{
    /// <summary>
    /// The time after which the tree is searched once more, for what an earlier registrar of this host has written at
    /// the last moment.
    /// </summary>
    private static readonly TimeSpan SecondLook = TimeSpan.FromSeconds(2);

    private readonly ICoordinationClient _client;
    private readonly ILogger _logger;
    private readonly ContainerPaths _paths;
    private readonly RecordMirror _mirror;
    private readonly ContainerRecords _records;
    private readonly RecordFinder _finder;
    private readonly ContainerTable _table;
    private readonly EngineFollower _follower;
    private readonly Lock _sync = new(); // Protects changes of _standing: the engine and the tree make them.
    private readonly NewestValue<Standing> _standing;
    private readonly OpenWork _work = new();
    private readonly CancellationTokenSource _stop = new();
    private Task _loop = Task.CompletedTask;
    private CancellationToken _over;
    private bool _hasBegun;
    private long _lossCount;

    private ContainerRegistrar(
        ICoordinationClient client, IContainerEngine engine, ContainerRegistrationOptions options,
        Func<string> findAddress)
    {
        _client = client;
        _logger = LoopLogger.Of<ContainerRegistrar>(client, options.LoggerFactory);
        _paths = new ContainerPaths(options.Root);
        TenantRights? rights = options.TenantAcl is { } find ? new TenantRights(_paths, find) : null;
        _mirror = new RecordMirror(client, _logger, rights: rights);
        _records = new ContainerRecords(_paths, _mirror);
        _finder = new RecordFinder(client, _paths, options.Host);
        var known = new InstanceMaker(options.Host, options.HostAddress ?? "", options.Exposure, options.Network);

        // This machine may have no address yet, as it has just started. It has one when it has reached the ensemble,
        // and no container is inspected before that.
        var maker = new PresentMaker(known, findAddress, () => client.State == ConnectionState.Connected);
        var damper = new FlapDamper(options.FlapLimit, options.StableTime, client.TimeProvider);
        _table = new ContainerTable(maker, _records, damper, _logger);
        _follower = new EngineFollower(
            engine, _table, options, client.TimeProvider, _logger, synced: OnSynced, lost: OnLost);
        _standing = new NewestValue<Standing>(client.TimeProvider);
        _standing.Set(new Standing(ContainerRegistrarState.Starting, HasSynced: false));
        Host = options.Host;
    }

    /// <summary>The name of the host.</summary>
    public string Host { get; }

    /// <summary>What the registrar does at this moment.</summary>
    public ContainerRegistrarState State => Current.State;

    /// <summary>The number of containers that are registered, or are about to be.</summary>
    public int Count => _mirror.Count;

    /// <summary>Whether the client has a proven session.</summary>
    internal bool HasSession => _client.Session.IsValid;

    /// <summary>Whether the ensemble has refused a registration.</summary>
    internal bool IsRefused => _mirror.HasRefused();

    /// <summary>How often a registration was written or removed.</summary>
    internal long WriteCount => _mirror.WriteCount;

    /// <summary>The events that the engine has reported.</summary>
    internal long EventCount => _follower.EventCount;

    /// <summary>The containers that are held back because they fail again and again.</summary>
    internal long FlappingCount => _table.FlappingCount;

    /// <summary>How often the engine was lost.</summary>
    internal long LossCount => Interlocked.Read(ref _lossCount);

    private Standing Current => _standing.Value!; // Not null: the constructor has set it.

    /// <summary>
    /// Starts to register the containers of an engine. The call returns at once, also if the engine or the ensemble
    /// cannot be reached.
    /// </summary>
    /// <param name="client">The client. The registrations are ephemeral znodes of its session.</param>
    /// <param name="engine">The engine. The registrar does not dispose it.</param>
    /// <param name="options">The options. They must not be changed afterwards. Null for the defaults.</param>
    /// <exception cref="Microsoft.Extensions.Options.OptionsValidationException">An option is out of range.</exception>
    public static ContainerRegistrar Start(
        ICoordinationClient client, IContainerEngine engine, ContainerRegistrationOptions? options = null) =>
        StartOn(client, engine, options, OwnAddress.Find);

    /// <summary>Waits until all containers of the engine have been registered for the first time.</summary>
    /// <remarks>
    /// It waits for all inspections together no longer than <see cref="ContainerRegistrationOptions.ResyncInterval"/>.
    /// If an inspection fails or is late, its container is registered when the engine answers.
    /// </remarks>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    /// <exception cref="InvalidOperationException">The registrar has ended before.</exception>
    public async ValueTask WaitUntilSyncedAsync(CancellationToken cancellationToken = default)
    {
        Standing? seen = null;
        while (seen is not { HasSynced: true })
        {
            seen = await _standing.NextAsync(seen, cancellationToken).ConfigureAwait(false)
                ?? throw new InvalidOperationException($"The registrar of '{Host}' has ended: {State}.");
        }
    }

    /// <summary>
    /// Removes all registrations and ends. The call waits for the ensemble no longer than the session stands.
    /// Idempotent.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        _stop.Cancel();
        await _loop.ConfigureAwait(false);
    }

    /// <summary>Starts a registrar that finds the address of this machine by a given function.</summary>
    internal static ContainerRegistrar StartOn(
        ICoordinationClient client, IContainerEngine engine, ContainerRegistrationOptions? options,
        Func<string> findAddress)
    {
        ArgumentNullException.ThrowIfNull(client);
        ArgumentNullException.ThrowIfNull(engine);
        options ??= new ContainerRegistrationOptions();
        ContainerRegistrationOptionsValidator.Check(options);
        var registrar = new ContainerRegistrar(client, engine, options, findAddress);
        Telemetry.Add(registrar);
        registrar._loop = registrar.RunAsync();
        return registrar;
    }

    private async Task RunAsync()
    {
        ContainerRegistrarState end = ContainerRegistrarState.Stopped;
        try
        {
            bool isReplaced = await HostPlace.HoldAsync(
                _client, _paths.OfHost(Host), Host, _logger, FollowAsync, _stop.Token).ConfigureAwait(false);
            if (isReplaced)
                end = ContainerRegistrarState.Replaced;
        }
        catch (Exception over) when (over is OperationCanceledException or ObjectDisposedException)
        {
            // The registrar or its client was disposed.
        }
        catch (Exception failure)
        {
            Log.Ended(_logger, LoggedReason.TraceOf(failure), Host, LoggedReason.Of(failure));
        }

        if (end == ContainerRegistrarState.Replaced)
            Log.Replaced(_logger, Host);
        Telemetry.Remove(this);
        Change(standing => standing with { State = end });
        _standing.End();
    }

    /// <summary>Registers containers as long as the host is this registrar's.</summary>
    private async ValueTask FollowAsync(PresentZnode host)
    {
        CancellationToken replaced = host.Replaced;
        using var over = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token, replaced);
        _over = over.Token;
        try
        {
            _work.Add(FollowSessionsAsync(host));
            await TakeOverAsync().ConfigureAwait(false);
            await _follower.RunAsync(_over).ConfigureAwait(false);
        }
        finally
        {
            over.Cancel();

            // The records of a host that was taken over belong to the later registrar.
            await (replaced.IsCancellationRequested ? _mirror.StopAsync() : _mirror.LeaveAsync())
                .ConfigureAwait(false);
            await _work.EndAsync().ConfigureAwait(false);
        }
    }

    private async Task FollowSessionsAsync(PresentZnode host)
    {
        await _mirror.FollowSessionsAsync(host, _over).ConfigureAwait(false);
        if (_client.State == ConnectionState.Closed)
            _stop.Cancel(); // Otherwise the engine would be followed for ever.
    }

    /// <summary>
    /// Takes over what earlier registrars of this host have left, before their session expires. The engine then tells
    /// what has changed. For readers nothing has if the container runs on.
    /// </summary>
    private async ValueTask TakeOverAsync()
    {
        IReadOnlyList<ZNode> left;
        try
        {
            left = await _finder.FindAsync(_over).ConfigureAwait(false);
        }
        catch (CoordinationException)
        {
            return; // The ensemble refuses the search. What is left is replaced one by one, or goes with its session.
        }

        foreach (ZNode record in left)
            _mirror.Adopt(record);
        foreach (ZNode record in left)
        {
            if (RecordCodec.TryRead(record) is not { } instance || _paths.Of(instance) != record.Path)
                continue;
            _table.Remember(instance);
            ZPath[] wanted = _records.Want(before: null, instance);
            _mirror.Want(record.Path, record.Data.ToArray()); // An earlier release may have written it otherwise.
            _records.Push(wanted);
        }
    }

    private void OnSynced()
    {
        _mirror.DecideRest();
        if (Current.HasSynced)
            _mirror.Recheck();
        Change(static standing => standing with
        {
            State = standing.HasSynced ? ContainerRegistrarState.Following : ContainerRegistrarState.Starting,
        });
        if (_hasBegun)
            return;
        _hasBegun = true;
        _work.Add(BeginAsync());
    }

    private void OnLost()
    {
        Interlocked.Increment(ref _lossCount);
        Change(static standing => standing with { State = ContainerRegistrarState.EngineLost });
    }

    private void Change(Func<Standing, Standing> change)
    {
        lock (_sync)
            _standing.Set(change(Current));
    }

    /// <summary>The first list is complete: waits until the tree is too.</summary>
    private async Task BeginAsync()
    {
        if (!await _mirror.PresentAsync().ConfigureAwait(false) || _over.IsCancellationRequested)
            return; // The records were removed, or left to a later registrar.
        Change(static standing => new Standing(
            standing.State == ContainerRegistrarState.Starting ? ContainerRegistrarState.Following : standing.State,
            HasSynced: true));
        try
        {
            await _client.TimeProvider.DelayAsync(SecondLook, _over).ConfigureAwait(false);
            foreach (ZNode record in await _finder.FindAsync(_over).ConfigureAwait(false))
                _mirror.Adopt(record);
            _mirror.DecideRest();
        }
        catch (Exception end) when (end is OperationCanceledException or ObjectDisposedException
            or CoordinationException)
        {
            // The registrar or its client has ended, or the ensemble refuses the search.
        }
    }

    /// <param name="State">What the registrar does.</param>
    /// <param name="HasSynced">Whether all containers have been registered once.</param>
    private sealed record Standing(ContainerRegistrarState State, bool HasSynced);
}
