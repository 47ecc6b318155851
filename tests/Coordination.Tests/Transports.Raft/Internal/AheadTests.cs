using Coordination.Tests.Transports.Raft.Storage;
using Coordination.Transports.Raft.Internal;

namespace Coordination.Tests.Transports.Raft.Internal;

public sealed class AheadTests
{
    private readonly LaterWork _background = new();
    private int _done;

    [Theory, InlineData(false), InlineData(true)]
    public void It_is_done_once_whoever_is_first(bool isBackgroundFirst)
    {
        var ahead = new Ahead<int>(_background, () => ++_done);
        if (isBackgroundFirst)
            _background.Run();

        Assert.Equal(1, ahead.Result);
        _background.Run();
        Assert.Equal(1, _done);
    }

    [Fact]
    public void What_it_throws_is_thrown_at_the_one_who_wants_the_result()
    {
        var ahead = new Ahead<int>(_background, () => throw new IOException("gone"));
        _background.Run();

        Assert.Equal("gone", Assert.Throws<IOException>(() => ahead.Result).Message);
    }
}
