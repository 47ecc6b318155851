using System.Net;
using Coordination.Recipes.Naming;

namespace Coordination.Hosting;

/// <summary>
/// Decides how an instance is registered, so that other machines reach it and no two hosts have the same id. Some
/// addresses mean the machine itself, on every machine: <c>0.0.0.0</c>, <c>[::]</c>, <c>localhost</c>,
/// <c>127.0.0.1</c>.
/// </summary>
/// <param name="Instance">The instance, with an address that other machines reach if there is one.</param>
/// <param name="IsLocal">Whether only this machine reaches the instance.</param>
internal readonly record struct Advertisement(ServiceInstance Instance, bool IsLocal)
{
    /// <summary>
    /// The address at which the server listens, if other machines cannot reach it although the registration says so;
    /// else null.
    /// </summary>
    public IPEndPoint? Unreachable { get; init; }

    /// <summary>
    /// Whether an instance runs on another machine but has an address that means the machine itself. A caller would
    /// reach its own machine.
    /// </summary>
    /// <param name="instance">The registered instance.</param>
    /// <param name="machineName">The name of the caller's machine.</param>
    public static bool IsElsewhere(ServiceInstance instance, string machineName) =>
        HostNames.IsOfEachMachine(instance.Address) && instance.Id.Contains('@', StringComparison.Ordinal)
        && instance.Id.StartsWith(PlaceOf(instance), StringComparison.Ordinal) // Other ids are the application's.
        && !instance.Id.EndsWith("@" + machineName, StringComparison.Ordinal);

    /// <summary>
    /// Returns the address and the port. They are the id of an instance, unless the application has chosen another id.
    /// </summary>
    public static string PlaceOf(ServiceInstance instance) => new ServiceInstance
    {
        Name = instance.Name,
        Address = instance.Address,
        Port = instance.Port,
        SslPort = instance.SslPort,
    }.Id;

    /// <param name="instance">The instance as the application describes it.</param>
    /// <param name="advertisedHost">The name at which other machines reach this host; null if it is not
    /// configured.</param>
    /// <param name="machine">The machine of the instance.</param>
    public static Advertisement Of(ServiceInstance instance, string? advertisedHost, Machine machine)
    {
        string given = instance.Address;
        IPEndPoint? own = machine.FindOwnListener(instance.Port ?? instance.SslPort ?? 0);
        if (HostNames.IsAddress(given) && !HostNames.IsOfEachMachine(given))
            return new Advertisement(instance, IsLocal: false) { Unreachable = own };

        string? reachable = HostNames.IsOfEachMachine(given)
            ? advertisedHost ?? (IsOpen(given, own) ? machine.Address?.ToString() : null) : given;
        ServiceInstance named = instance with
        {
            Address = reachable ?? (HostNames.IsAny(given) ? $"{own?.Address ?? IPAddress.Loopback}" : given),
        };

        // One name can belong to many machines, and machines in different networks can have the same address.
        return new Advertisement(
            instance.Id == PlaceOf(instance) ? named with { Id = $"{PlaceOf(named)}@{machine.Name}" } : named,
            reachable is null)
        {
            Unreachable = reachable is null ? null : own,
        };
    }

    /// <summary>
    /// Returns the instance with another id, after another host has taken its id. The first new id has the name of the
    /// machine. The next ones also have a random part, as machines can have the same name.
    /// </summary>
    public static ServiceInstance WithOtherId(ServiceInstance instance, string machineName)
    {
        string place = PlaceOf(instance);
        string drawn = instance.Id == place ? "" : $"~{Random.Shared.Next():x8}";
        return instance with { Id = $"{place}{drawn}@{machineName}" };
    }

    // An application that registers a loopback address means it. But behind 0.0.0.0 or localhost there can be a server
    // that other machines reach.
    private static bool IsOpen(string given, IPEndPoint? own) =>
        own is null && (HostNames.IsAny(given) || HostNames.IsLocalhost(given));
}
