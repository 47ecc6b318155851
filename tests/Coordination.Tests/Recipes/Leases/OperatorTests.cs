using Coordination.Recipes.Barriers;
using Coordination.Recipes.Election;
using Coordination.Recipes.Locks;
using Coordination.Tests.Client;

namespace Coordination.Tests.Recipes.Leases;

/// <summary>What a person does to the znodes of recipes with a shell, while sessions stand.</summary>
public sealed class OperatorTests
{
    private static readonly ZPath Path = "/contended";

    private readonly InMemoryClient _world = new();

    public static TheoryData<string> Kinds => [.. Grants.Keys];

    private static Dictionary<string, Func<ICoordinationClient, Task<ILease>>> Grants { get; } = new()
    {
        ["lock"] = async client => await client.Lock(Path).AcquireAsync(),
        ["kazoo's lock"] = async client =>
            await client.Lock(Path, new LockOptions { Layout = LockLayout.Both }).AcquireAsync(),
        ["reader"] = async client => await client.ReadWriteLock(Path).AcquireReadAsync(),
        ["writer"] = async client => await client.ReadWriteLock(Path).AcquireWriteAsync(),
        ["permit"] = async client => await client.Semaphore(Path, permits: 1).AcquireAsync(),
        ["multi-lock"] = async client => await client.MultiLock(["/other", Path]).AcquireAsync(),
        ["leadership"] = async client => await client.Election(Path).WaitAsync(),
        ["entry of a barrier"] = async client => await client.DoubleBarrier(Path, parties: 1).EnterAsync(),
    };

    [Theory, MemberData(nameof(Kinds))]
    public void A_lease_whose_loss_is_asked_for_tells_at_once_that_its_znode_was_deleted(string kind)
    {
        ILease lease = Grant(kind);
        CancellationToken lost = lease.Lost;

        DeleteChildren();

        Assert.True(lost.IsCancellationRequested);
        Assert.False(lease.IsHeld);
    }

    [Theory, MemberData(nameof(Kinds))]
    public void A_lease_whose_znode_is_deleted_is_held_no_more_though_nobody_has_asked_for_its_loss(string kind)
    {
        ILease young = Grant(kind);
        DeleteChildren();
        _world.PassUntilLeasesFollow();
        Assert.False(young.IsHeld);
        _world.Finish(young.DisposeAsync());

        ILease silent = Grant(kind);
        _world.PassUntilLeasesFollow();
        Assert.True(silent.IsHeld);
        DeleteChildren();

        Assert.False(silent.IsHeld);
        Assert.True(_world.Clock.GetElapsedTime(_world.Clock.GetTimestamp(), silent.ValidUntil) < TimeSpan.Zero);
        CancellationToken late = silent.Lost;
        _world.Clock.RunPosted();
        Assert.True(late.IsCancellationRequested);
    }

    [Theory, MemberData(nameof(Kinds))]
    public void Znodes_of_strangers_hold_nobody_up(string kind)
    {
        CoordinationClient shell = _world.Connect();
        _world.Finish(shell.EnsurePathAsync(Path / "notes"));
        _world.Finish(shell.CreateAsync(Path / "0000000000"));
        _world.Finish(shell.CreateAsync(Path / "backup-", mode: CreateMode.PersistentSequential));

        Assert.True(Grant(kind).IsHeld);
    }

    [Theory, MemberData(nameof(Kinds))]
    public void A_lease_that_may_not_be_given_back_is_given_back_when_that_is_allowed_again(string kind)
    {
        ILease lease = Grant(kind);
        CoordinationClient shell = _world.Connect();
        _world.Finish(shell.SetAclAsync(Path, [new Acl(Permissions.All & ~Permissions.Delete, AuthId.Anyone)]));

        Assert.IsAssignableFrom<RequestRejectedException>(_world.Fails(lease.DisposeAsync()));
        Assert.False(lease.IsHeld);
        _world.Finish(shell.SetAclAsync(Path, Acl.Open));
        _world.Clock.PassMs(20_000);

        Assert.Empty(_world.Finish(shell.GetChildrenAsync(Path)).Names);
    }

    [Fact]
    public void A_multi_lock_is_not_granted_when_one_of_its_locks_was_deleted_while_it_waited_for_another()
    {
        CoordinationClient client = _world.Connect();
        CoordinationClient other = _world.Connect();
        LockLease last = _world.Finish(other.Lock("/b").AcquireAsync());
        ValueTask<MultiLease> both = client.MultiLock(["/a", "/b"]).AcquireAsync();
        _world.Clock.RunPosted();

        ValueTask<LockLease> next = other.Lock("/a").AcquireAsync();
        _world.Finish(other.DeleteAsync(_world.Finish(other.Lock("/a").GetContendersAsync())[0].Path));
        LockLease first = _world.Finish(next);
        _world.Finish(last.DisposeAsync());
        _world.Clock.RunPosted();
        Assert.False(both.IsCompleted);
        _world.Finish(first.DisposeAsync());

        Assert.True(_world.Finish(both).IsHeld);
    }

    [Theory]
    [InlineData("the same")]
    [InlineData("")]
    [InlineData("by hand")]
    public void A_leader_whose_election_is_written_by_hand_leads_no_more_and_hands_over(string data)
    {
        Leadership first = (Leadership)Grant("leadership");
        CoordinationClient other = _world.Connect();
        ValueTask<Leadership> second = other.Election(Path).WaitAsync();
        _world.Clock.RunPosted();
        ReadOnlyMemory<byte> written = data == "the same"
            ? _world.Finish(other.GetAsync(Path)).Data : System.Text.Encoding.UTF8.GetBytes(data);

        _world.Finish(other.SetAsync(Path, written));
        _world.PassUntilLeasesFollow();
        Assert.False(first.IsHeld);
        bool isHandedOver = _world.Finish(first.HandOverAsync());

        Assert.Equal(data == "the same", isHandedOver);
        Assert.True(_world.Finish(second).IsHeld);
    }

    [Fact]
    public void A_candidate_that_is_named_by_hand_leads()
    {
        Leadership first = (Leadership)Grant("leadership");
        CoordinationClient client = _world.Connect();
        ValueTask<Leadership> second = client.Election(Path).WaitAsync();
        _world.Clock.RunPosted();
        ValueTask<Leadership> third = client.Election(Path).WaitAsync();
        _world.Clock.RunPosted();
        string named = _world.Finish(client.GetChildrenAsync(Path)).Names.Max(StringComparer.Ordinal)!; // Not empty.

        _world.Finish(client.SetAsync(Path, System.Text.Encoding.UTF8.GetBytes(named + "\nby hand")));
        _world.PassUntilLeasesFollow();

        Assert.Equal(named, _world.Finish(third).Path.Name.ToString());
        Assert.False(first.IsHeld || second.IsCompleted);
    }

    [Fact]
    public void A_lock_whose_znode_is_hidden_from_its_holder_and_then_deleted_is_lost()
    {
        LockLease lease = _world.Finish(_world.Connect().Lock(Path).AcquireAsync());
        _world.PassUntilLeasesFollow();
        CoordinationClient person = _world.Connect();

        _world.Finish(person.SetAclAsync(lease.Path, [new Acl(Permissions.Admin, AuthId.Anyone)]));
        _world.Finish(person.DeleteAsync(lease.Path));
        for (int second = 0; second < 31; second++)
            _world.Clock.PassMs(1_000);

        Assert.False(lease.IsHeld);
    }

    [Theory]
    [InlineData("lock", "lock")]
    [InlineData("writer", "reader")]
    [InlineData("writer", "writer")]
    public void Who_waits_for_a_znode_that_is_hidden_and_then_deleted_goes_on(string holder, string waiter)
    {
        ZPath held = ((LockLease)Grant(holder)).Path;
        Task<ILease> next = Grants[waiter](_world.Connect());
        _world.Clock.RunPosted();
        CoordinationClient person = _world.Connect();

        _world.Finish(person.SetAclAsync(held, [new Acl(Permissions.Admin, AuthId.Anyone)]));
        _world.Finish(person.DeleteAsync(held));
        for (int second = 0; second < 61; second++)
            _world.Clock.PassMs(1_000);

        Assert.True(_world.Finish(new ValueTask<ILease>(next)).IsHeld);
    }

    [Fact]
    public void Who_waits_and_is_deleted_with_all_the_line_enters_again()
    {
        CoordinationClient client = _world.Connect();
        LockLease first = _world.Finish(client.Lock(Path).AcquireAsync());
        ValueTask<LockLease> second = client.Lock(Path).AcquireAsync();
        _world.Clock.RunPosted();

        foreach (LockContender one in _world.Finish(client.Lock(Path).GetContendersAsync()).Reverse())
            _world.Finish(client.DeleteAsync(one.Path));
        _world.PassUntilLeasesFollow();

        Assert.True(_world.Finish(second).IsHeld);
        Assert.False(first.IsHeld);
    }

    [Theory, MemberData(nameof(Kinds))]
    public void Who_waits_goes_on_when_the_whole_line_is_deleted_at_once(string kind)
    {
        ILease first = Grant(kind);
        Task<ILease> second = Grants[kind](_world.Connect());
        _world.Clock.RunPosted();
        CoordinationClient shell = _world.Connect();
        ICoordinationTransaction all = shell.Transaction();
        foreach (string name in _world.Finish(shell.GetChildrenAsync(Path)).Names)
            all.Delete(Path / name);

        _world.Finish(all.Delete(Path).CommitAsync());
        _world.PassUntilLeasesFollow();
        Assert.False(first.IsHeld);
        _world.Finish(first.DisposeAsync());
        _world.Clock.RunPosted();

        Assert.True(second.IsCompletedSuccessfully);
        // Readers do not wait: the second has lost it too.
        Assert.Equal(kind != "reader", _world.Finish(new ValueTask<ILease>(second)).IsHeld);
    }

    [Theory, MemberData(nameof(Kinds))]
    public void A_lease_is_lost_though_a_person_puts_back_what_was_deleted(string kind)
    {
        ILease lease = Grant(kind);
        _world.PassUntilLeasesFollow();
        CoordinationClient shell = _world.Connect();

        foreach (string name in _world.Finish(shell.GetChildrenAsync(Path)).Names)
            _world.Finish(shell.Transaction().Delete(Path / name).Create(Path / name).CommitAsync());
        _world.Clock.RunPosted();

        Assert.False(lease.IsHeld);
    }

    [Fact]
    public void A_lock_is_lost_with_the_znode_that_kazoo_respects()
    {
        ILease lease = Grant("kazoo's lock");

        DeleteLastCompanion();
        _world.Rejects(_world.Connect().Transaction().Guarded(lease).Create("/state").CommitAsync());
        _world.PassUntilLeasesFollow();

        Assert.False(lease.IsHeld);
    }

    [Fact]
    public void Who_waits_without_the_znode_that_kazoo_respects_enters_again()
    {
        ILease first = Grant("kazoo's lock");
        Task<ILease> second = Grants["kazoo's lock"](_world.Connect());
        _world.Clock.RunPosted();
        ValueTask<LockLease> third =
            _world.Connect().Lock(Path, new LockOptions { Layout = LockLayout.Kazoo }).AcquireAsync();
        _world.Clock.RunPosted();

        DeleteLastCompanion();
        _world.Finish(first.DisposeAsync());

        LockLease next = _world.Finish(third);
        Assert.False(second.IsCompleted);
        _world.Finish(next.DisposeAsync());
        _world.Clock.RunPosted();
        Assert.True(second.IsCompletedSuccessfully);
    }

    private ILease Grant(string kind)
    {
        Task<ILease> grant = Grants[kind](_world.Connect());
        _world.Clock.RunPosted();
        Assert.True(grant.IsCompletedSuccessfully);
        return grant.Result;
    }

    private void DeleteLastCompanion()
    {
        CoordinationClient shell = _world.Connect();
        string last = _world.Finish(shell.GetChildrenAsync(Path)).Names
            .Where(name => name.StartsWith("_k_", StringComparison.Ordinal))
            .MaxBy(name => name[^10..], StringComparer.Ordinal)!; // Not null: somebody has one.
        _world.Finish(shell.DeleteAsync(Path / last));
        _world.Clock.RunPosted();
    }

    private void DeleteChildren() => DeleteChildren(Path);

    private void DeleteChildren(ZPath line)
    {
        CoordinationClient shell = _world.Connect();
        foreach (string name in _world.Finish(shell.GetChildrenAsync(line)).Names)
            _world.Finish(shell.DeleteAsync(line / name));
        _world.Clock.RunPosted();
    }
}
