using Coordination.Requests;
using Coordination.Testing;

namespace Coordination.Tests.Testing;

/// <summary>The model judges a znode only if the history may have its beginning.</summary>
public sealed class RegisterModelTests
{
    private readonly History _history = new(TimeProvider.System);

    [Fact]
    public void A_znode_whose_creation_was_refused_is_left_out()
    {
        Create().Refuse(ErrorCode.NodeExists);
        Exists().Answer(new ExistsResponse(default));

        Check();
    }

    [Fact]
    public void A_znode_whose_creation_was_not_done_is_left_out()
    {
        Create().NotDone();
        Exists().Answer(new ExistsResponse(default));

        Check();
    }

    [Fact]
    public void A_znode_that_was_there_before_its_first_recorded_creation_is_left_out()
    {
        _history.Invoke("a", "/x", new DeleteRequest("/x", -1)).Answer(EmptyResponse.Instance);
        Create().Answer(new CreateResponse("/x", default));

        Check();
    }

    [Fact]
    public void A_znode_that_was_absent_before_its_creation_is_judged()
    {
        Exists().Refuse(ErrorCode.NoNode);
        _history.Invoke("a", "/x", new DeleteRequest("/x", -1)).NotDone();
        Create().Answer(new CreateResponse("/x", default));
        Exists().Refuse(ErrorCode.NoNode);

        Assert.Throws<CheckFailedException>(Check);
    }

    [Fact]
    public void A_znode_whose_creation_has_an_unknown_outcome_is_judged()
    {
        Create().MayHaveHappened();
        Create().Refuse(ErrorCode.NodeExists);
        Exists().Refuse(ErrorCode.NoNode);

        Assert.Throws<CheckFailedException>(Check);
    }

    private HistoryOperation Create() =>
        _history.Invoke("a", "/x", new CreateRequest("/x", default, Acl.Open, CreateMode.Persistent));

    private HistoryOperation Exists() => _history.Invoke("a", "/x", new ExistsRequest("/x"));

    private void Check() => new HistoryChecks(_history).Linearizable(Models.Register);
}
