using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Instances;
using Coordination.Recipes.Containers.Registration;
using Coordination.Recipes.Naming;
using Coordination.Tests.Ensemble;

namespace Coordination.Tests.Recipes.Containers.Registration;

public sealed class ContainerRegistrarTests
{
    [Fact]
    public Task Running_containers_are_found_like_any_other_instance() => AgentWorld.RunAsync(async world =>
    {
        string id = world.Engine.Run("web-1", "web:1", ("coord.tags", "blue, new"));
        await using ContainerRegistrar registrar = await world.StartSyncedAsync();

        ServiceView services = await world.Client.Services().GetAsync("web");

        ServiceInstance found = Assert.Single(services.Instances);
        Assert.Equal($"h1~{id[..12]}", found.Id);
        Assert.Equal("10.0.0.1", found.Address);
        Assert.Equal(world.Engine.Running.Single().Ports[0].HostPort, found.Port);
        Assert.Equal(["blue", "new"], found.Tags);
        Assert.True(found.CanServe);
        Assert.Equal((1, ContainerRegistrarState.Following), (registrar.Count, registrar.State));
    });

    [Fact]
    public Task A_label_that_cannot_be_used_is_warned_of_once() => AgentWorld.RunAsync(async world =>
    {
        using var log = new RecordingLogger();
        world.Engine.Run("web-1", "web:1", ("coord.port", "8080:80"));
        ContainerRegistrationOptions options = AgentWorld.OptionsFor("h1");
        options.LoggerFactory = log;
        await using ContainerRegistrar registrar = ContainerRegistrar.Start(world.Client, world.Engine, options);
        await registrar.WaitUntilSyncedAsync();

        world.Engine.Cut();
        await world.SettleAsync();

        Assert.Contains("'web-1'", Assert.Single(log.Lines, line => line.Id == 10007).Text, StringComparison.Ordinal);
        Assert.Empty(await world.RegisteredAsync());
    });

    [Fact]
    public Task A_machine_that_has_just_started_gets_its_address_later() => AgentWorld.RunAsync(async world =>
    {
        world.Engine.Run("web-1");
        ContainerRegistrationOptions options = AgentWorld.OptionsFor("h1");
        options.HostAddress = null;
        string address = "172.17.0.1";
        await using ContainerRegistrar registrar =
            ContainerRegistrar.StartOn(world.Client, world.Engine, options, () => address);
        address = "10.0.0.7";
        await registrar.WaitUntilSyncedAsync();

        Assert.Equal("10.0.0.7", Assert.Single(await world.RegisteredAsync()).Endpoints[0].HostIp);
    });

    [Fact]
    public Task Containers_follow_their_machine_to_another_address() => AgentWorld.RunAsync(async world =>
    {
        world.Engine.Run("web-1");
        ContainerRegistrationOptions options = AgentWorld.OptionsFor("h1");
        options.HostAddress = null;
        string address = "10.0.0.7";
        await using ContainerRegistrar registrar =
            ContainerRegistrar.StartOn(world.Client, world.Engine, options, () => address);
        await registrar.WaitUntilSyncedAsync();

        address = "10.0.0.8";
        await world.PassAsync(3 * options.ResyncInterval.TotalSeconds);

        Assert.Equal("10.0.0.8", Assert.Single(await world.RegisteredAsync()).Endpoints[0].HostIp);
    });

    [Fact]
    public Task Hosts_and_tenants_are_not_among_the_names_of_services() => AgentWorld.RunAsync(async world =>
    {
        world.Engine.Run("web-1");
        world.Engine.Run("web-2", "web:1", ("coord.tenant", "acme"), ("coord.service", "orders"));
        await using ContainerRegistrar registrar = await world.StartSyncedAsync();

        Assert.Equal(["web"], await world.Client.Services().GetNamesAsync());
        Assert.Equal(["orders"], await world.Client.Containers().ServicesOf("acme").GetNamesAsync());
    });

    [Fact]
    public Task Events_change_a_registration_without_an_inspection() => AgentWorld.RunAsync(async world =>
    {
        string id = world.Engine.Run("web-1");
        await using ContainerRegistrar registrar = await world.StartSyncedAsync();
        int inspections = world.Engine.InspectionCount;

        world.Engine.Pause(id);
        await world.SettleAsync();
        ContainerInstance paused = Assert.Single(await world.RegisteredAsync());
        world.Engine.Unpause(id);
        world.Engine.Rename(id, "web-2");
        world.Engine.Check(id, ContainerHealth.Unhealthy);
        world.Engine.Signal(id, 1);
        await world.SettleAsync();
        ContainerInstance unhealthy = Assert.Single(await world.RegisteredAsync());
        world.Engine.Signal(id, StopSignals.Term);
        await world.SettleAsync();
        ContainerInstance draining = Assert.Single(await world.RegisteredAsync());
        world.Engine.Die(id);
        await world.SettleAsync();

        Assert.Equal((ContainerInstanceState.Paused, false), (paused.State, paused.IsReady));
        Assert.Equal(
            ("web-2", ContainerInstanceState.Running, ContainerHealth.Unhealthy, false),
            (unhealthy.Name, unhealthy.State, unhealthy.Health, unhealthy.IsDraining));
        Assert.True(draining.IsDraining);
        Assert.Empty(await world.RegisteredAsync());
        Assert.Equal(inspections, world.Engine.InspectionCount);
    });

    [Fact]
    public Task What_events_have_not_told_is_found_by_the_next_list() => AgentWorld.RunAsync(async world =>
    {
        string gone = world.Engine.Run("gone"), restarted = world.Engine.Run("restarted");
        world.Engine.Run("stays");
        await using ContainerRegistrar registrar = await world.StartSyncedAsync();
        await world.PassAsync(60);

        world.Engine.LosesEvents = true;
        world.Engine.Die(gone);
        world.Engine.Restart(restarted);
        world.Engine.Run("new");
        await world.PassAsync(3);

        Assert.Equal("", await world.DifferenceAsync());
    });

    [Fact]
    public Task Containers_of_a_lost_engine_are_unknown_then_gone_then_back() => AgentWorld.RunAsync(async world =>
    {
        world.Engine.Run("web-1");
        await using ContainerRegistrar registrar = await world.StartSyncedAsync();

        world.Engine.Crash();
        await world.SettleAsync();
        ContainerInstance unknown = Assert.Single(await world.RegisteredAsync());
        ContainerRegistrarState lost = registrar.State;
        await world.PassAsync(4);
        IReadOnlyList<ContainerInstance> afterGrace = await world.RegisteredAsync();
        world.Engine.IsDown = false;
        await world.PassAsync(2);

        Assert.Equal((ContainerInstanceState.Unknown, false), (unknown.State, unknown.IsReady));
        Assert.Equal(ContainerRegistrarState.EngineLost, lost);
        Assert.Empty(afterGrace);
        Assert.Equal("", await world.DifferenceAsync());
        Assert.Equal(ContainerRegistrarState.Following, registrar.State);
    });

    [Fact]
    public Task A_short_restart_while_the_engine_is_lost_is_noticed() => AgentWorld.RunAsync(async world =>
    {
        string id = await world.Engine.CreateAsync(new ContainerSpec { Image = "web:1", Name = "web-1" });
        world.Engine.Start(id);
        await using ContainerRegistrar registrar = await world.StartSyncedAsync();
        await world.SettleAsync();

        world.Engine.Crash();
        world.Engine.Restart(id);
        await world.SettleAsync();
        world.Engine.IsDown = false;
        await world.PassAsync(2);

        ContainerInstance registered = Assert.Single(await world.RegisteredAsync());
        Assert.Equal(
            (world.Engine.Running.Single().StartedAt, ContainerInstanceState.Running),
            (registered.StartedAt, registered.State));
    });

    [Fact]
    public Task A_frozen_engine_is_noticed() => AgentWorld.RunAsync(async world =>
    {
        world.Engine.Run("web-1");
        await using ContainerRegistrar registrar = await world.StartSyncedAsync();

        world.Engine.Freeze();
        await world.PassAsync(2);
        ContainerInstance unknown = Assert.Single(await world.RegisteredAsync());
        world.Engine.Thaw();
        await world.PassAsync(2);

        Assert.Equal(ContainerInstanceState.Unknown, unknown.State);
        Assert.Equal("", await world.DifferenceAsync());
    });

    [Fact]
    public Task A_stream_that_ends_does_not_make_an_engine_lost() => AgentWorld.RunAsync(async world =>
    {
        world.Engine.Run("web-1");
        await using ContainerRegistrar registrar = await world.StartSyncedAsync();
        long writes = registrar.WriteCount;

        world.Engine.Cut();
        await world.SettleAsync();
        world.Engine.Run("web-2");
        await world.SettleAsync();

        Assert.Equal((writes + 1, 0L), (registrar.WriteCount, registrar.LossCount));
        Assert.Equal(2, registrar.Count);
    });

    [Fact]
    public Task A_registration_that_somebody_has_deleted_comes_back() => AgentWorld.RunAsync(async world =>
    {
        world.Engine.Run("web-1");
        await using ContainerRegistrar registrar = await world.StartSyncedAsync();

        await world.Client.DeleteRecursiveAsync("/services/web");
        await world.PassAsync(3);

        Assert.Equal("", await world.DifferenceAsync());
    });

    [Fact]
    public Task Nothing_is_left_of_a_registrar_that_was_disposed() => AgentWorld.RunAsync(async world =>
    {
        world.Engine.Run("web-1");
        ContainerRegistrar registrar = await world.StartSyncedAsync();

        await registrar.DisposeAsync();
        await registrar.DisposeAsync();

        Assert.Empty(await world.RegisteredAsync());
        Assert.Equal(ContainerRegistrarState.Stopped, registrar.State);
        Assert.Empty((await world.Client.GetChildrenAsync("/services/@hosts")).Names);
    });

    [Fact]
    public Task The_later_registrar_of_a_host_takes_over() => AgentWorld.RunAsync(async world =>
    {
        world.Engine.Run("web-1");
        await using ContainerRegistrar first = await world.StartSyncedAsync();

        await using ContainerRegistrar second = await world.StartSyncedAsync();
        await world.PassAsync(5);

        Assert.Equal(
            (ContainerRegistrarState.Replaced, ContainerRegistrarState.Following), (first.State, second.State));
        Assert.Equal("", await world.DifferenceAsync());
    });

    [Fact]
    public Task Hosts_do_not_touch_each_others_containers() => AgentWorld.RunAsync(async world =>
    {
        world.Engine.Run("web-1");
        await using ContainerRegistrar one = await world.StartSyncedAsync("h1");
        await using (ContainerRegistrar other = await world.StartSyncedAsync("h2"))
            Assert.Equal(["h1", "h2"], (await world.RegisteredAsync()).Select(static found => found.Host).Order());

        Assert.Equal("", await world.DifferenceAsync());
    });

    [Fact]
    public void Options_out_of_range_are_refused()
    {
        ContainerRegistrationOptions options = AgentWorld.OptionsFor("h1");
        options.EngineTimeout = TimeSpan.Zero;
        options.Host = " ";

        var refused = Assert.Throws<Microsoft.Extensions.Options.OptionsValidationException>(
            () => ContainerRegistrationOptionsValidator.Check(options));

        Assert.Equal(2, refused.Failures.Count());
    }
}
