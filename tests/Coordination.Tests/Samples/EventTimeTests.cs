using System.Text;
using System.Text.Json;
using Coordination.Samples.Recipes.Events;
using static Coordination.Tests.Samples.Commands.RecipeEvents;

namespace Coordination.Tests.Samples;

/// <summary>
/// A process may be paused right after it has checked a lease, and lose it. So the time of an event that claims the
/// lease must be taken before that check.
/// </summary>
public sealed class EventTimeTests : IDisposable
{
    private readonly MemoryStream _output = new();
    private readonly EventWriter _events;
    private readonly OwnedShards _shards;

    public EventTimeTests()
    {
        _events = new EventWriter(_output, "a");
        _shards = new OwnedShards(_events, TimeProvider.System, tellsRenewals: true);
    }

    private JsonElement[] Lines =>
    [
        .. Encoding.UTF8.GetString(_output.ToArray()).Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonElement.Parse(line)),
    ];

    public void Dispose() => _output.Dispose();

    [Fact]
    public void A_shard_is_checked_after_the_time_of_each_line_that_claims_it()
    {
        CheckedLease kept = new(), lost = new();

        _shards.Add(0, kept);
        AssertLastLine("owned", kept);
        kept.ValidUntil++;
        _shards.Look();
        AssertLastLine("held", kept);
        _shards.Add(1, lost);
        AssertLastLine("owned", kept);
        lost.IsLost = true;
        _shards.Look();
        AssertLastLine("owned", kept);

        Assert.Equal(["owned", "held", "owned", "released", "owned"], Lines.Select(Name));
    }

    [Fact]
    public void A_shard_that_is_lost_before_its_first_line_gets_none()
    {
        _shards.Add(0, new CheckedLease { IsLost = true });
        _shards.Remove(0);

        Assert.Empty(Lines);
    }

    [Fact]
    public void A_lock_is_checked_after_the_time_of_each_line_that_claims_it()
    {
        var lease = new CheckedLease();
        var held = new HeldLease(lease);

        _events.Begin(held, "acquired", TimeProvider.System);
        AssertLastLine("acquired", lease);
        _events.Renew(held, TimeProvider.System);
        AssertLastLine("held", lease);
        _events.End(held);
        AssertLastLine("released", lease);
    }

    [Fact]
    public void A_late_timer_writes_no_renewal_after_the_release()
    {
        var held = new HeldLease(new CheckedLease());
        _events.Begin(held, "acquired", TimeProvider.System);
        _events.End(held);

        _events.Renew(held, TimeProvider.System);

        Assert.Equal(["acquired", "released"], Lines.Select(Name));
    }

    private void AssertLastLine(string name, CheckedLease lease)
    {
        Assert.Equal(name, Name(Lines[^1]));
        Assert.InRange(Time(Lines[^1]), 0, lease.CheckedAt);
    }

    private sealed class CheckedLease : ILease
    {
        public bool IsLost { get; set; }

        public double CheckedAt { get; private set; }

        public long FencingToken => 1;

        public long ValidUntil { get; set; } = long.MaxValue / 2;

        public CancellationToken Lost => default;

        public bool IsHeld
        {
            get
            {
                CheckedAt = EventWriter.Now;
                return !IsLost;
            }
        }

        public ValueTask DisposeAsync() => default;
    }
}
