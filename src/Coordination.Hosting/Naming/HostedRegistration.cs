using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Internal;
using Coordination.Recipes.Naming;
using Coordination.Work;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Coordination.Hosting;

/// <summary>
/// Registers an instance when the host's services have started, and removes the registration before they stop. So
/// clients use a host only while it serves.
/// </summary>
/// <remarks>
/// If the ensemble refuses the registration, the host tries again. Hosts in separate networks can have the same
/// address. If another host takes the id, this one is registered again with a longer id.
/// </remarks>
internal sealed partial class HostedRegistration(
    HostServices services, ServiceInstance instance, WorkStop stop, ILogger<HostedRegistration> logger)
    : IHostedLifecycleService
{
    /// <summary>
    /// The number of ids that other hosts can also have: the address, and the address with the name of the machine.
    /// </summary>
    private const int MostSharedIds = 2;

    /// <summary>The longest time that the start of the host waits for the first answer.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly ILogger _logger = new LoopLogger(logger);
    private readonly bool _hasOwnId = instance.Id != Advertisement.PlaceOf(instance);
    private ServiceInstance _instance = instance;
    private Task _keeping = Task.CompletedTask;
    private int _idsLost;
    private bool _isOver;

    public async Task StartedAsync(CancellationToken cancellationToken)
    {
        Advertise();
        Task<ServiceRegistration?> first = TryRegisterAsync();
        _keeping = KeepAsync(first);

        // A host that does not wait for its client at the start does not wait here either.
        if (services.Client.State != ConnectionState.Connected)
            return;
        try
        {
            await first.WaitAsync(Patience, services.Client.TimeProvider, cancellationToken).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            Log.NotYetRegistered(_logger, _instance.Id, _instance.Name, Patience.TotalSeconds);
        }
    }

    public async Task StoppingAsync(CancellationToken cancellationToken)
    {
        stop.Request();
        await Farewell.WaitAsync(_keeping, services.Client.TimeProvider, cancellationToken).ConfigureAwait(false);
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>
    /// Decides the address of the registration and logs it. The servers of this host are already listening.
    /// </summary>
    private void Advertise()
    {
        if (!AskedService.CanFind(_instance.Name))
            Log.NoHostName(_logger, _instance.Name);
        string given = _instance.Address;
        Advertisement advertisement = Advertisement.Of(_instance, services.AdvertisedHost, Machine.Look());
        _instance = advertisement.Instance;
        string place = Advertisement.PlaceOf(_instance);
        LogLevel level = services.IsDevelopment ? LogLevel.Information : LogLevel.Warning;
        if (advertisement.IsLocal)
            Log.OnlyLocal(_logger, level, _instance.Name, place);
        else if (_instance.Address != given)
            Log.Advertised(_logger, _instance.Name, _instance.Address, given);
        if (advertisement.Unreachable is { } listener)
            Log.Unreachable(_logger, level, _instance.Name, place, listener);
    }

    /// <summary>Keeps the host registered until it stops, or until a further attempt would be useless.</summary>
    private async Task KeepAsync(Task<ServiceRegistration?> attempt)
    {
        while (await RegisterAsync(attempt).ConfigureAwait(false) is { } registration)
        {
            await WaitAsync(registration).ConfigureAwait(false);
            await registration.DisposeAsync().ConfigureAwait(false);
            if (stop.Token.IsCancellationRequested || !TryTakeOtherId())
                return;
            attempt = TryRegisterAsync();
        }
    }

    /// <summary>Waits until the registration has to end.</summary>
    private async ValueTask WaitAsync(ServiceRegistration registration)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(stop.Token, registration.Replaced);
        try
        {
            await services.Client.TimeProvider.DelayAsync(Timeout.InfiniteTimeSpan, over.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // The host is stopping, or another host has taken the id.
        }
    }

    /// <summary>
    /// Chooses another id, because another registration has taken the current one. Returns false if the application has
    /// chosen the id, or if the other registration belongs to this host.
    /// </summary>
    private bool TryTakeOtherId()
    {
        string taken = _instance.Id;
        services.Newest.TryGetValue((_instance.Name, taken), out HostedRegistration? newest);
        if (_hasOwnId || newest != this)
            return false;
        _idsLost++;
        _instance = Advertisement.WithOtherId(_instance, Machine.OwnName);
        Log.IdTaken(_logger, taken, _instance.Name, _instance.Id);
        return true;
    }

    /// <summary>Returns null if the host stops, or if a further attempt would be useless.</summary>
    private async Task<ServiceRegistration?> RegisterAsync(Task<ServiceRegistration?> attempt)
    {
        var pause = new RetryPause(services.Client);
        while (true)
        {
            ServiceRegistration? registration = await attempt.ConfigureAwait(false);
            if (registration is not null || _isOver)
                return registration;
            try
            {
                // An administrator may grant a permission or raise a quota while the host runs.
                await services.Client.TimeProvider.DelayAsync(pause.Next(), stop.Token).ConfigureAwait(false);
            }
            catch (OperationCanceledException)
            {
                return null;
            }

            attempt = TryRegisterAsync();
        }
    }

    /// <summary>Returns null if the ensemble refused the registration, or if the host stops.</summary>
    private async Task<ServiceRegistration?> TryRegisterAsync()
    {
        try
        {
            services.Newest[(_instance.Name, _instance.Id)] = this;
            ServiceRegistration registration =
                await services.Directory.RegisterAsync(_instance, stop.Token).ConfigureAwait(false);
            Log.Registered(_logger, registration.Path);
            return registration;
        }
        catch (OperationCanceledException) when (stop.Token.IsCancellationRequested)
        {
            return null;
        }
        catch (ObjectDisposedException ended)
        {
            _isOver = true;
            if (!stop.Token.IsCancellationRequested && !ClientEnd.IsOfEnsemble(services.Client))
                Log.NotRegistered(_logger, _instance.Id, _instance.Name, LoggedReason.Of(ended));
            return null;
        }
        catch (InvalidOperationException refused)
        {
            // Another host was registered at the same moment, and later. No other host has an id with a random part. If
            // that is refused too, there is another, permanent reason.
            if (_idsLost < MostSharedIds && TryTakeOtherId())
                return await TryRegisterAsync().ConfigureAwait(false);
            _isOver = true;
            Log.NotRegistered(_logger, _instance.Id, _instance.Name, LoggedReason.Of(refused));
            return null;
        }
        catch (CoordinationException refused)
        {
            // The host continues to serve, but clients cannot find it by this name.
            Log.NotRegistered(_logger, _instance.Id, _instance.Name, LoggedReason.Of(refused));
            return null;
        }
    }
}
