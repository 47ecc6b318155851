using Coordination.Hosting;
using Coordination.Recipes.Election;
using Coordination.Tests.Client.Scripted;
using Coordination.Work;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Coordination.Tests.Hosting;

public sealed class BackgroundTermTests
{
    [Fact]
    public Task The_term_of_a_service_that_has_returned_ends_when_it_is_handed_over() =>
        FarClient.RunAsync(static async (client, _) =>
    {
        Leadership term = await client.Election("/election").WaitAsync();
        await using ServiceProvider scope = new ServiceCollection().AddSingleton(term).BuildServiceProvider();
        Task serving = BackgroundTerm.RunAsync<Brief>(scope, client.TimeProvider, CancellationToken.None);
        await client.TimeProvider.DelayAsync(TimeSpan.FromMinutes(1));
        Assert.False(serving.IsCompleted);

        await term.HandOverAsync();
        await client.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));

        Assert.True(serving.IsCompletedSuccessfully);
    });

    [Fact]
    public Task A_service_that_ends_only_by_its_stop_is_stopped_with_its_term() => EndAsync(
        static script => script.OnStop = script.Work.SetResult,
        static (script, serving) =>
        {
            Assert.Equal(["is cancelled", "stops", "is disposed"], script.Told);
            Assert.True(serving.IsCanceled);
        });

    [Fact]
    public Task The_term_lasts_until_the_work_has_ended_and_has_its_failure() => EndAsync(
        static _ => { },
        static (script, serving) =>
        {
            Assert.Equal(["is cancelled", "stops"], script.Told);
            Assert.False(serving.IsCompleted);

            script.Work.SetException(new IOException("Its own."));

            Assert.IsType<IOException>(serving.Exception?.InnerException);
        });

    [Fact]
    public Task A_service_whose_stop_fails_is_disposed_after_its_work() => EndAsync(
        static script => script.OnStop = static () => throw new IOException("Its own."),
        static (script, serving) =>
        {
            Assert.False(serving.IsCompleted);

            script.Work.SetCanceled();

            Assert.Equal(["is cancelled", "stops", "is disposed"], script.Told);
            Assert.IsType<IOException>(serving.Exception?.InnerException);
        });

    [Fact]
    public Task A_failed_start_ends_the_term_with_its_own_failure() => EndAsync(
        static script =>
        {
            script.StartFailure = new IOException("Its own.");
            script.OnStop = script.Work.SetCanceled;
        },
        static (script, serving) => Assert.Same(script.StartFailure, serving.Exception?.InnerException));

    /// <summary>Runs a scripted service, ends its term, and checks the result.</summary>
    private static Task EndAsync(Action<Script> arrange, Action<Script, Task> check) =>
        FarClient.RunAsync(async (client, _) =>
    {
        var script = new Script();
        arrange(script);
        Leadership term = await client.Election("/election").WaitAsync();
        await using ServiceProvider scope =
            new ServiceCollection().AddSingleton(term).AddSingleton(script).BuildServiceProvider();
        using var ends = new CancellationTokenSource();
        Task serving = BackgroundTerm.RunAsync<Scripted>(scope, client.TimeProvider, ends.Token);

        ends.Cancel();
        await client.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));

        check(script, serving);
    });

    private sealed class Script
    {
        public TaskCompletionSource Work { get; } = new();

        public List<string> Told { get; } = [];

        public Action? OnStop { get; set; }

        public Exception? StartFailure { get; set; }
    }

    private sealed class Scripted(Script script) : BackgroundService
    {
        public override Task ExecuteTask => script.Work.Task;

        // The base class would use the thread pool.
        public override Task StartAsync(CancellationToken cancellationToken) => ExecuteAsync(cancellationToken);

        public override Task StopAsync(CancellationToken cancellationToken)
        {
            script.Told.Add("stops");
            script.OnStop?.Invoke();
            return Task.CompletedTask;
        }

        public override void Dispose()
        {
            script.Told.Add("is disposed");
            base.Dispose();
        }

        protected override Task ExecuteAsync(CancellationToken stoppingToken)
        {
            stoppingToken.Register(() => script.Told.Add("is cancelled"));
            return script.StartFailure is { } failure ? Task.FromException(failure) : Task.CompletedTask;
        }
    }

    private sealed class Brief : BackgroundService
    {
        // The base class would use the thread pool.
        public override Task StartAsync(CancellationToken cancellationToken) => ExecuteAsync(cancellationToken);

        protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.CompletedTask;
    }
}
