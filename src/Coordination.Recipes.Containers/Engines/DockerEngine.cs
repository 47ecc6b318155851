using System.Globalization;
using System.Runtime.CompilerServices;
using Coordination.Recipes.Containers.Engines.DockerApi;
using Docker.DotNet;
using Docker.DotNet.Handler.Abstractions;
using Docker.DotNet.Models;
using Microsoft.Extensions.Logging.Abstractions;

namespace Coordination.Recipes.Containers.Engines;

/// <summary>A Docker engine, version 20.10 (API 1.41) or later. Nothing is sent before the first call.</summary>
/// <example><code>
/// await using var engine = new DockerEngine();
/// foreach (ContainerSummary container in await engine.ListAsync())
///     Console.WriteLine($"{container.Name}: {container.Description}");
/// </code></example>
public sealed class DockerEngine : IContainerEngine
{
    private const int LogBufferBytes = 1 << 14;
    private static readonly TimeSpan LongestTimeout = TimeSpan.FromDays(24); // .NET connects for no longer.

    private readonly DockerClient _docker;

    // The library tells neither when a subscription has begun nor that a stream was cut, so events come past it.
    private readonly HttpClient _events;
    private readonly TimeSpan _requestTimeout;

    /// <summary>Creates the client of an engine.</summary>
    /// <param name="options">The address and the time-out. Default: null, the engine of this machine.</param>
    /// <exception cref="ArgumentException">An option is out of range.</exception>
    public DockerEngine(DockerEngineOptions? options = null)
    {
        options ??= new DockerEngineOptions();
        if (options.RequestTimeout < TimeSpan.FromMilliseconds(1) || options.RequestTimeout > LongestTimeout)
        {
            throw new ArgumentException(
                $"RequestTimeout is {options.RequestTimeout}; it must be from 1 ms to 24 days.", nameof(options));
        }

        _requestTimeout = options.RequestTimeout;
        var transport = new DockerTransport(options);
        var terms = new ClientOptions { Endpoint = transport.Address, Timeout = options.RequestTimeout };
        _docker = new DockerClientBuilder<SocketsHttpHandler>(
            transport, transport.Handler, terms, NullLogger.Instance).Build();
        _events = new HttpClient(transport.Handler, disposeHandler: false)
        {
            BaseAddress = transport.Address,
            Timeout = Timeout.InfiniteTimeSpan,
        };
    }

    /// <inheritdoc />
    public ValueTask PingAsync(CancellationToken cancellationToken = default) => DockerFailure.TranslateAsync(
        _docker.System.PingAsync(cancellationToken), ContainerEngineError.Failed, cancellationToken);

    /// <inheritdoc />
    public async ValueTask<IReadOnlyList<ContainerSummary>> ListAsync(
        ContainerFilter? filter = null, CancellationToken cancellationToken = default)
    {
        var parameters = new ContainersListParameters();
        if (filter?.IncludesStopped == true)
            parameters.All = true;
        if (filter?.Labels is { Count: > 0 } labels)
        {
            parameters.Filters = new Dictionary<string, IDictionary<string, bool>>
            {
                ["label"] = labels.Distinct().ToDictionary(static label => label, static _ => true),
            };
        }

        IList<ContainerListResponse> listed = await DockerFailure.TranslateAsync(
            _docker.Containers.ListContainersAsync(parameters, cancellationToken),
            ContainerEngineError.Failed, cancellationToken).ConfigureAwait(false);
        return [.. listed.Select(static one => ContainerReader.Read(one))];
    }

    /// <inheritdoc />
    public async ValueTask<ContainerDetails?> InspectAsync(
        string container, CancellationToken cancellationToken = default)
    {
        try
        {
            return ContainerReader.Read(await DockerFailure.TranslateAsync(
                _docker.Containers.InspectContainerAsync(container, cancellationToken),
                ContainerEngineError.NoSuchContainer, cancellationToken).ConfigureAwait(false));
        }
        catch (ContainerEngineException missing) when (
            missing.Error == ContainerEngineError.NoSuchContainer || DockerFailure.IsAmbiguous(missing))
        {
            return null;
        }
    }

    /// <inheritdoc />
    public async ValueTask<IAsyncEnumerator<EngineEvent>> SubscribeAsync(CancellationToken cancellationToken = default)
    {
        HttpResponseMessage response = await DockerFailure.TranslateAsync(
            _events.GetAsync(EventReader.Path, HttpCompletionOption.ResponseHeadersRead, cancellationToken),
            ContainerEngineError.Failed, cancellationToken).ConfigureAwait(false);
        if (response.IsSuccessStatusCode)
        {
            Stream body = await response.Content.ReadAsStreamAsync(cancellationToken).ConfigureAwait(false);
            return new EventStream(response, body, cancellationToken);
        }

        response.Dispose();
        throw new ContainerEngineException(
            ContainerEngineError.Refused, $"The container engine refuses to report events: {response.StatusCode}.");
    }

    /// <inheritdoc />
    public async ValueTask<string> CreateAsync(ContainerSpec spec, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(spec);
        if (spec.HealthCheck is { Command.Count: 0 }) // Docker 20.10 takes it, and crashes at the first check.
            throw new ArgumentException("The health check has no command.", nameof(spec));
        CreateContainerResponse created = await DockerFailure.TranslateAsync(
            _docker.Containers.CreateContainerAsync(SpecWriter.Create(spec), cancellationToken),
            ContainerEngineError.NoSuchImage, cancellationToken).ConfigureAwait(false);
        return created.ID;
    }

    /// <inheritdoc />
    public ValueTask<bool> StartAsync(string container, CancellationToken cancellationToken = default) =>
        DockerFailure.TranslateAsync(
            _docker.Containers.StartContainerAsync(container, cancellationToken: cancellationToken),
            ContainerEngineError.NoSuchContainer, cancellationToken);

    /// <inheritdoc />
    public ValueTask<bool> StopAsync(
        string container, TimeSpan? grace = null, CancellationToken cancellationToken = default)
    {
        var parameters = new ContainerStopParameters();
        if (grace is { } time)
            parameters.WaitBeforeKillSeconds = (uint)SpecWriter.GraceOf(time);
        return DockerFailure.TranslateAsync(
            _docker.Containers.StopContainerAsync(container, parameters, cancellationToken),
            ContainerEngineError.NoSuchContainer, cancellationToken);
    }

    /// <inheritdoc />
    public ValueTask KillAsync(
        string container, string signal = "SIGKILL", CancellationToken cancellationToken = default) =>
        DockerFailure.TranslateAsync(
            _docker.Containers.KillContainerAsync(
                container, new ContainerKillParameters { Signal = signal }, cancellationToken),
            ContainerEngineError.NoSuchContainer, cancellationToken);

    /// <inheritdoc />
    public async ValueTask<bool> RemoveAsync(
        string container, bool force = false, CancellationToken cancellationToken = default)
    {
        try
        {
            var parameters = new ContainerRemoveParameters { Force = force, RemoveVolumes = true };
            await DockerFailure.TranslateAsync(
                _docker.Containers.RemoveContainerAsync(container, parameters, cancellationToken),
                ContainerEngineError.NoSuchContainer, cancellationToken).ConfigureAwait(false);
            return true;
        }
        catch (ContainerEngineException missing) when (missing.Error == ContainerEngineError.NoSuchContainer)
        {
            return false;
        }
    }

    /// <inheritdoc />
    public async ValueTask UpdateAsync(
        string container, ContainerLimits limits, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(limits);
        await DockerFailure.TranslateAsync(
            _docker.Containers.UpdateContainerAsync(container, SpecWriter.Update(limits), cancellationToken),
            ContainerEngineError.NoSuchContainer, cancellationToken).ConfigureAwait(false);
    }

    /// <inheritdoc />
    public async ValueTask<int> WaitAsync(string container, CancellationToken cancellationToken = default)
    {
        ContainerWaitResponse ended = await DockerFailure.TranslateAsync(
            _docker.Containers.WaitContainerAsync(container, cancellationToken),
            ContainerEngineError.NoSuchContainer, cancellationToken).ConfigureAwait(false);
        return (int)ended.StatusCode;
    }

    /// <inheritdoc />
    public async IAsyncEnumerable<ContainerLogLine> ReadLogsAsync(
        string container, ContainerLogOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        var parameters = new ContainerLogsParameters
        {
            ShowStdout = true,
            ShowStderr = true,
            Follow = options?.Follow ?? false,
            Tail = options?.Tail is { } count ? count.ToString(CultureInfo.InvariantCulture) : "all",
        };
        using MultiplexedStream output = await DockerFailure.TranslateAsync(
            _docker.Containers.GetContainerLogsAsync(container, parameters, cancellationToken),
            ContainerEngineError.NoSuchContainer, cancellationToken).ConfigureAwait(false);
        var lines = new LogLines();
        byte[] buffer = new byte[LogBufferBytes];
        bool isOver = false;
        while (!isOver)
        {
            MultiplexedStream.ReadResult piece = await DockerFailure.TranslateAsync(
                output.ReadOutputAsync(buffer, 0, buffer.Length, cancellationToken),
                ContainerEngineError.Failed, cancellationToken).ConfigureAwait(false);
            isOver = piece.EOF;
            bool isError = piece.Target == MultiplexedStream.TargetStream.StandardError;
            foreach (ContainerLogLine line in isOver ? lines.End() : lines.Add(buffer.AsSpan(0, piece.Count), isError))
                yield return line;
        }
    }

    /// <inheritdoc />
    public async ValueTask<ContainerStats> GetStatsAsync(
        string container, CancellationToken cancellationToken = default)
    {
        var reader = new StatsReader();
        var parameters = new ContainerStatsParameters { Stream = false, OneShot = true };

        // The Docker library reads the answer as a stream, which has no time-out.
        using var over = new CancellationTokenSource();
        Task reading = _docker.Containers.GetContainerStatsAsync(container, parameters, reader, over.Token);
        try
        {
            await DockerFailure.TranslateAsync(
                reading.WaitAsync(_requestTimeout, TimeProvider.System, cancellationToken),
                ContainerEngineError.NoSuchContainer, cancellationToken).ConfigureAwait(false);
            return reader.Read();
        }
        finally
        {
            over.Cancel();
        }
    }

    /// <inheritdoc />
    public async ValueTask PullAsync(
        string image, IProgress<ImageProgress>? progress = null, RegistryCredentials? credentials = null,
        CancellationToken cancellationToken = default)
    {
        ImageName name = ImageName.Parse(image);
        var messages = new ImageMessages(progress);
        var parameters = new ImagesCreateParameters { FromImage = name.Repository, Tag = name.Tag };
        await DockerFailure.TranslateAsync(
            _docker.Images.CreateImageAsync(parameters, AccountOf(credentials), messages, cancellationToken),
            ContainerEngineError.NoSuchImage, cancellationToken).ConfigureAwait(false);
        messages.ThrowIfFailed();
    }

    /// <inheritdoc />
    public async ValueTask PushAsync(
        string image, IProgress<ImageProgress>? progress = null, RegistryCredentials? credentials = null,
        CancellationToken cancellationToken = default)
    {
        ImageName name = ImageName.Parse(image);
        var messages = new ImageMessages(progress);
        await DockerFailure.TranslateAsync(
            _docker.Images.PushImageAsync(
                name.Repository, new ImagePushParameters { Tag = name.Tag }, AccountOf(credentials), messages,
                cancellationToken),
            ContainerEngineError.NoSuchImage, cancellationToken).ConfigureAwait(false);
        messages.ThrowIfFailed();
    }

    /// <inheritdoc />
    public async ValueTask<string> BuildAsync(
        Stream context, ImageBuild? build = null, IProgress<ImageProgress>? progress = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(context);
        var messages = new ImageMessages(progress);
        await DockerFailure.TranslateAsync(
            _docker.Images.BuildImageFromDockerfileAsync(
                SpecWriter.Build(build ?? new ImageBuild()), context, Array.Empty<AuthConfig>(),
                new Dictionary<string, string>(), messages, cancellationToken),
            ContainerEngineError.NoSuchImage, cancellationToken).ConfigureAwait(false);
        messages.ThrowIfFailed();
        return messages.ImageId ?? throw new ContainerEngineException(
            ContainerEngineError.Failed, "The build has ended without an image.");
    }

    /// <summary>Closes all connections to the engine. Calls that are under way fail.</summary>
    public ValueTask DisposeAsync()
    {
        _events.Dispose();
        _docker.Dispose();
        return default;
    }

    private static AuthConfig AccountOf(RegistryCredentials? credentials)
    {
        var account = new AuthConfig();
        if (credentials is null)
            return account;
        account.Username = credentials.UserName;
        account.Password = credentials.Password;
        if (credentials.Server is { } server)
            account.ServerAddress = server;
        return account;
    }
}
