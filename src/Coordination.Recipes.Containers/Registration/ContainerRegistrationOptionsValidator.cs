using Coordination.Recipes.Internal;
using Microsoft.Extensions.Options;

namespace Coordination.Recipes.Containers.Registration;

/// <summary>Checks the options. Its messages tell the value, the range and the unit.</summary>
internal sealed class ContainerRegistrationOptionsValidator : IValidateOptions<ContainerRegistrationOptions>
{
    private static readonly TimeSpan Shortest = TimeSpan.FromMilliseconds(100);

    public ValidateOptionsResult Validate(string? name, ContainerRegistrationOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        var faults = new ValidateOptionsResultBuilder();
        if (string.IsNullOrWhiteSpace(options.Host))
            faults.AddError("Host is empty; it must be the name of this host.");
        if (options.HostAddress is { } address && Uri.CheckHostName(address) == UriHostNameType.Unknown)
            faults.AddError($"HostAddress is '{address}'; it must be an address or a name of this host, or null.");
        if (options.Root.IsPrefixOnly)
            faults.AddError($"Root is '{options.Root}'; it must not end with a slash.");
        if (!Enum.IsDefined(options.Exposure))
            faults.AddError($"Exposure is {options.Exposure}; it must be All or Labelled.");
        faults.Check(nameof(options.ResyncInterval), options.ResyncInterval, Shortest, TimeSpan.FromDays(1));
        faults.Check(nameof(options.EngineTimeout), options.EngineTimeout, Shortest, TimeSpan.FromMinutes(10));
        if (options.EngineGrace != Timeout.InfiniteTimeSpan)
            faults.Check(nameof(options.EngineGrace), options.EngineGrace, TimeSpan.Zero, TimeSpan.FromDays(49));
        if (options.FlapLimit < 1)
            faults.AddError($"FlapLimit is {options.FlapLimit}; it must be at least 1.");
        faults.Check(nameof(options.StableTime), options.StableTime, TimeSpan.Zero, TimeSpan.FromHours(1));
        return faults.Build();
    }

    /// <exception cref="OptionsValidationException">An option is out of range.</exception>
    public static void Check(ContainerRegistrationOptions options)
    {
        ValidateOptionsResult result = new ContainerRegistrationOptionsValidator().Validate(null, options);
        if (result.Failed)
        {
            throw new OptionsValidationException(
                nameof(ContainerRegistrationOptions), typeof(ContainerRegistrationOptions), result.Failures);
        }
    }
}
