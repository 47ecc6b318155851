using System.Diagnostics.CodeAnalysis;
using FsCheck.Xunit;

[assembly: Coordination.Tests.SeededProperties]

namespace Coordination.Tests;

/// <summary>Gives every <see cref="PropertyAttribute"/> the seed of <see cref="SeededChecks"/>.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
[SuppressMessage("Usage", "xUnit3003", Justification = "It marks no test, so it has no place in the source to tell.")]
internal sealed class SeededPropertiesAttribute : PropertiesAttribute
{
    public SeededPropertiesAttribute() => Replay = $"({SeededChecks.Seed.Seed},{SeededChecks.Seed.Gamma})";
}
