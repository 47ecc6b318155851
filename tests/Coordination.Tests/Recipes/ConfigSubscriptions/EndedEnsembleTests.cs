using Coordination.Recipes.ConfigSubscriptions;
using Coordination.Tests.Client;

namespace Coordination.Tests.Recipes.ConfigSubscriptions;

/// <summary>A subscription starts after the ensemble of this process was disposed or has failed.</summary>
public sealed class EndedEnsembleTests : IDisposable
{
    private readonly InMemoryClient _world = new();
    private readonly CoordinationClient _client;
    private readonly string _file = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());

    public EndedEnsembleTests()
    {
        _client = _world.ConnectOver(_world.Ensemble.Transport);
        _world.Finish(_world.Ensemble.DisposeAsync());
        File.WriteAllText(_file, "kept");
    }

    public void Dispose() => File.Delete(_file);

    [Fact]
    public void It_starts_from_the_last_good_file() => Assert.Equal("kept", Follow().Value);

    [Fact]
    public void It_fails_without_that_file()
    {
        File.Delete(_file);

        Assert.Contains("of this process was disposed.", Assert.Throws<ObjectDisposedException>(Follow).Message);
    }

    [Fact]
    public void It_fails_if_its_client_is_disposed_too()
    {
        _world.Finish(_client.DisposeAsync());

        Assert.Throws<ObjectDisposedException>(Follow);
    }

    private ConfigSubscription<string> Follow() =>
        _world.Finish(_client.FollowConfigAsync("/a", ConfigParser.Text, new ConfigOptions { LastGoodFile = _file }));
}
