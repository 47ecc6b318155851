using Coordination.Recipes.Naming;
using Coordination.Recipes.Naming.Choosing;
using Coordination.Testing;
using FsCheck.Xunit;

namespace Coordination.Tests.Recipes.Naming;

public sealed class RosterTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public void Who_does_not_serve_or_lacks_a_tag_is_not_chosen()
    {
        ServiceInstance[] all =
        [
            One("a", tags: ["x", "y"]), One("b", tags: ["x"]), One("c", isDraining: true, tags: ["x", "y"]),
            One("d", health: ServiceHealth.Failing, tags: ["x", "y"]),
            One("e", health: ServiceHealth.Warning, tags: ["x", "y"]),
        ];

        Assert.Equal(["a", "b"], Chosen(Of(all)));
        Assert.Equal(["a"], Chosen(Of(all, "x", "y")));
        Assert.Equal(["e"], Chosen(Of(all[1..], "y")));
        Assert.Null(Of(all, "z").Choose(key: null, default));
    }

    [Fact]
    public void Who_is_in_quarantine_is_tried_only_where_all_are_and_who_leaves_it_first()
    {
        Roster roster = Of([One("a"), One("b"), One("c")]);
        Quarantine(roster, "a", 1 * Second);
        Quarantine(roster, "b", Second / 2);

        Assert.Equal(["c"], Chosen(roster, Second));
        Quarantine(roster, "c", Second);
        Assert.Equal(["b"], Chosen(roster, Second));
        Assert.Equal(["b"], Chosen(roster, 3 * Second / 2));
        Assert.Equal(["a", "b", "c"], Chosen(roster, 2 * Second));
    }

    [Fact]
    public void Who_goes_or_drains_while_in_quarantine_is_not_chosen_as_the_last_resort()
    {
        ServiceInstance[] all = [One("a"), One("b")];
        Roster roster = Of(all);
        Quarantine(roster, "a", default);
        Quarantine(roster, "b", Second / 2);

        roster.Change(all[0], all[0] with { IsDraining = true }, Second / 2);
        Assert.Equal(["b"], Chosen(roster, Second / 2));
        roster.Change(all[1], now: null, Second / 2);

        Assert.Null(roster.Choose(key: null, Second / 2));
        Assert.Null(roster.Choose(key: null, 9 * Second));
    }

    [Fact]
    public void Round_robin_comes_to_each_in_turn()
    {
        Roster roster = Of([One("b"), One("c"), One("a")]);

        Assert.Equal(["a", "b", "c", "a"], Enumerable.Range(0, 4).Select(_ => Choose(roster)));
    }

    [Fact]
    public void A_weight_is_a_share_and_none_is_none()
    {
        ServiceInstance c = One("c", weight: 1);
        Roster roster = Of([One("a", weight: 0), One("b", weight: 1), c], ServiceStrategy.Weighted);
        roster.Change(c, c with { Weight = 3 }, default);

        Dictionary<string, int> counts =
            Enumerable.Range(0, 4000).CountBy(_ => Choose(roster)).ToDictionary();

        Assert.DoesNotContain("a", counts);
        Assert.InRange(counts["b"], 850, 1150);
    }

    [Fact]
    public void The_one_with_the_fewest_pending_by_its_weight_is_chosen_and_equals_in_turn()
    {
        Roster roster = Of([One("a"), One("b", weight: 2), One("c", weight: 0)], ServiceStrategy.LeastPending);

        Candidate[] busy = [.. Enumerable.Range(0, 6).Select(_ => roster.Choose(key: null, default)!)];
        Assert.Equal(2, busy.Count(one => one.Id == "a"));
        Assert.Equal(4, busy.Count(one => one.Id == "b"));
        foreach (Candidate a in busy.Where(one => one.Id == "a"))
            Roster.End(a);

        Assert.Equal("a", Choose(roster));
        Roster equals = Of([One("a"), One("b"), One("c")], ServiceStrategy.LeastPending);
        Assert.Equal(["a", "b", "c", "a"], Enumerable.Range(0, 4).Select(_ => ChooseAndEnd(equals)));
    }

    [Fact]
    public void Equals_are_chosen_in_turn_also_after_four_billion_choices()
    {
        var options = new ResolverOptions { Strategy = ServiceStrategy.LeastPending };
        var roster = new Roster(options, firstTurn: uint.MaxValue - 1);
        foreach (string id in (string[])["a", "b", "c"])
            roster.Change(old: null, One(id), default);

        Assert.Equal(["a", "b", "c", "a"], Enumerable.Range(0, 4).Select(_ => ChooseAndEnd(roster)));
    }

    [Fact]
    public void Without_a_key_the_last_one_sticks_while_it_is_there()
    {
        ServiceInstance[] all = [One("a"), One("b"), One("c")];
        Roster roster = Of(all, ServiceStrategy.Sticky);
        string first = Choose(roster);

        Assert.All(Enumerable.Range(0, 20), _ => Assert.Equal(first, Choose(roster)));
        roster.Change(all.Single(one => one.Id == first), now: null, default);
        string second = Choose(roster);
        Assert.NotEqual(first, second);
        Assert.All(Enumerable.Range(0, 20), _ => Assert.Equal(second, Choose(roster)));
    }

    [Property]
    public bool When_an_instance_goes_only_its_own_keys_move(string[] keys, byte gone)
    {
        ServiceInstance[] all = [.. Enumerable.Range(0, 10).Select(i => One($"10.0.0.{i}:80"))];
        ServiceInstance left = all[gone % all.Length];
        Roster roster = Of(all, ServiceStrategy.Sticky);
        string[] some = [.. keys.Where(key => key is not null)];
        string[] before = [.. some.Select(key => Choose(roster, key))];
        roster.Change(left, now: null, default);

        return some.Zip(before).All(pair => pair.Second == left.Id || pair.Second == Choose(roster, pair.First));
    }

    [Fact]
    public void Keys_are_spread_evenly_and_by_the_same_numbers_in_every_version()
    {
        Roster roster = Of([.. Enumerable.Range(0, 4).Select(i => One($"10.0.0.{i}:80"))], ServiceStrategy.Sticky);

        IEnumerable<int> counts = Enumerable.Range(0, 4000)
            .GroupBy(key => Choose(roster, $"user {key}")).Select(group => group.Count());

        Assert.All(counts, count => Assert.InRange(count, 900, 1100));
        Assert.Equal(0xFB9AC12B62C3BD72, StableHash.Of("user ä").With("10.0.0.1:80"u8));
    }

    [Property]
    public void It_is_kept_as_it_would_be_made_anew(int seed, ServiceStrategy strategy)
    {
        var random = new SeededRandom((ulong)seed);
        Roster kept = Of([], strategy);
        var there = new SortedDictionary<string, ServiceInstance>(StringComparer.Ordinal);
        for (int step = 1; step < 60; step++)
        {
            string id = $"{random.Next(8)}";
            there.Remove(id, out ServiceInstance? old);
            ServiceInstance? now = random.Chance(0.3) ? null : One(
                id, random.Next(3), random.Chance(0.2), (ServiceHealth)random.Next(3)) with
            {
                FencingToken = old is not null && random.Chance(0.7) ? old.FencingToken : step,
            };
            if (now is not null)
                there.Add(id, now);
            kept.Change(old, now, default);
            Roster anew = Of([.. there.Values], strategy);

            Assert.Equal(Chosen(anew), Chosen(kept));
        }
    }

    [Property]
    public bool A_key_sticks_to_the_same_one_whatever_has_come_and_gone_since(int seed)
    {
        var random = new SeededRandom((ulong)seed);
        Roster kept = Of([One("0")], ServiceStrategy.Sticky);
        var there = new Dictionary<string, ServiceInstance> { ["0"] = One("0") };
        for (int step = 1; step < 200; step++)
        {
            string id = $"{random.Next(20)}";
            if (there.Remove(id, out ServiceInstance? old) && there.Count > 0)
                kept.Change(old, now: null, default);
            else
                kept.Change(old, there[id] = old ?? One(id), default);
            string key = $"key {random.Next(10)}";
            if (Choose(kept, key) != Choose(Of([.. there.Values], ServiceStrategy.Sticky), key))
                return false;
        }

        return true;
    }

    [Fact]
    public void Among_ten_thousand_a_choice_allocates_nothing()
    {
        foreach (ServiceStrategy strategy in Enum.GetValues<ServiceStrategy>())
        {
            Roster roster = Of([.. Enumerable.Range(0, 10_000).Select(i => One($"i{i:D5}"))], strategy);

            Assert.Equal(0, Allocations.Of(() =>
            {
                for (int i = 0; i < 100; i++)
                    roster.Choose("key", default);
            }));
        }
    }

    [Fact]
    public void Failures_during_a_quarantine_renew_it_with_the_same_length()
    {
        var ledger = new FailureLedger(new ResolverOptions());

        for (int call = 0; call < 7; call++)
            ledger.AddFailure(0 * Second);
        Assert.Equal(Second, ledger.QuarantinedUntil(0 * Second));
        ledger.AddFailure(0.5 * Second);

        Assert.Equal(1.5 * Second, ledger.QuarantinedUntil(Second));
    }

    [Fact]
    public void In_an_endless_quarantine_the_instance_that_failed_first_is_chosen()
    {
        TimeSpan never = TimeSpan.MaxValue;
        var roster = new Roster(new ResolverOptions { Quarantine = never, MaxQuarantine = never });
        roster.Change(old: null, One("a"), default);
        roster.Change(old: null, One("b"), default);

        Quarantine(roster, "a", Second);
        Quarantine(roster, "b", 2 * Second);
        Assert.Equal(["a"], Chosen(roster, 3 * Second));
        Quarantine(roster, "a", 4 * Second);

        Assert.Equal(["b"], Chosen(roster, TimeSpan.FromDays(10_000)));
    }

    [Fact]
    public void Failures_within_the_window_lead_to_quarantines_that_grow()
    {
        var ledger = new FailureLedger(new ResolverOptions());

        Assert.False(ledger.AddFailure(0 * Second));
        Assert.False(ledger.AddFailure(31 * Second));
        Assert.True(ledger.AddFailure(40 * Second));
        Assert.Equal(41 * Second, ledger.QuarantinedUntil(40 * Second));
        Assert.Null(ledger.QuarantinedUntil(41 * Second));
        Assert.True(ledger.AddFailure(42 * Second));
        Assert.Equal(44 * Second, ledger.QuarantinedUntil(43 * Second));
        Assert.False(ledger.AddFailure(75 * Second));
        Assert.True(ledger.AddFailure(76 * Second));
        Assert.Equal(77 * Second, ledger.QuarantinedUntil(76 * Second));
    }

    private static void Quarantine(Roster roster, string id, TimeSpan time)
    {
        Candidate candidate = roster.Find(One(id))!;
        while (!roster.Fail(candidate, time))
        {
        }
    }

    private static string Choose(Roster roster, string? key = null) => roster.Choose(key, default)!.Id;

    private static string ChooseAndEnd(Roster roster)
    {
        Candidate chosen = roster.Choose(key: null, default)!;
        Roster.End(chosen);
        return chosen.Id;
    }

    // All that are chosen at a time, in their order; enough are drawn for none to be missed.
    private static string[] Chosen(Roster roster, TimeSpan time = default)
    {
        var chosen = new SortedSet<string>(StringComparer.Ordinal);
        for (int i = 0; i < 300 && roster.Choose($"key {i}", time) is { } candidate; i++)
        {
            chosen.Add(candidate.Id);
            if (candidate.PendingCount > 0)
                Roster.End(candidate);
        }

        return [.. chosen];
    }

    private static Roster Of(ServiceInstance[] all, params string[] tags) => Of(all, default, tags);

    private static Roster Of(ServiceInstance[] all, ServiceStrategy strategy, params string[] tags)
    {
        var options = new ResolverOptions { Strategy = strategy, Random = new Random(1) };
        foreach (string tag in tags)
            options.Tags.Add(tag);
        var roster = new Roster(options);
        foreach (ServiceInstance instance in all)
            roster.Change(old: null, instance, default);
        return roster;
    }

    private static ServiceInstance One(
        string id, int weight = 1, bool isDraining = false, ServiceHealth health = ServiceHealth.Passing,
        string[]? tags = null) => new()
        {
            Name = "orders",
            Address = "host",
            Id = id,
            Weight = weight,
            IsDraining = isDraining,
            Health = health,
            Tags = tags ?? [],
        };
}
