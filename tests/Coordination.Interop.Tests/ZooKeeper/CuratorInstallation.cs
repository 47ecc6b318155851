using System.Diagnostics;

namespace Coordination.Interop.Tests.ZooKeeper;

/// <summary>Apache Curator from Debian's packages, with the client of <see cref="ZooKeeperInstallation"/>.</summary>
internal static class CuratorInstallation
{
    public const string RecipesJar = "/usr/share/java/curator-recipes.jar";

    private static readonly string[] DebianJars = [RecipesJar, "/usr/share/java/curator-x-discovery.jar"];

    /// <summary>The class path of ZooKeeper comes first, so it may bring another version of Curator.</summary>
    public static string ClassPath => string.Join(Path.PathSeparator, [ZooKeeperInstallation.ClassPath, .. DebianJars]);

    /// <inheritdoc cref="ZooKeeperInstallation.Missing" />
    public static string? Missing =>
        ZooKeeperInstallation.Missing ?? (DebianJars.All(File.Exists)
            ? null
            : "there is no Curator (apt-get install libcurator-recipes-java libcurator-discovery-java).");

    /// <inheritdoc cref="ZooKeeperInstallation.Java(IEnumerable{string})" />
    public static ProcessStartInfo Java(IEnumerable<string> arguments) =>
        ZooKeeperInstallation.Java([ClassPath], arguments);
}
