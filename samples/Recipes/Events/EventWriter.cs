using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Coordination.Samples.Recipes.Events;

/// <summary>
/// Writes events to standard output, one JSON object per line. Before each event it checks the held lease, and writes a
/// loss first. So a process that was paused for longer than its session reports the loss before anything else.
/// </summary>
internal sealed class EventWriter(Stream output, string id)
{
    private readonly Lock _sync = new();
    private HeldLease? _held;
    private bool _isFinished;

    /// <summary>Raised once if a line cannot be written, as to a closed pipe. No line follows.</summary>
    public event Action<Exception>? Failed;

    /// <summary>If false, a line that cannot be written is dropped, and nothing fails.</summary>
    public bool NeedsReader { get; init; } = true;

    /// <summary>The time of CLOCK_MONOTONIC, in seconds.</summary>
    public static double Now => Stopwatch.GetTimestamp() / (double)Stopwatch.Frequency;

    /// <summary>Converts a timestamp of a clock to the scale of <see cref="Now"/>.</summary>
    /// <remarks><see cref="Now"/> is read first, so a delay in between can only make the result too early.</remarks>
    public static double TimeOf(long timestamp, TimeProvider clock) =>
        Now + clock.GetElapsedTime(clock.GetTimestamp(), timestamp).TotalSeconds;

    public void Write(RecipeEvent line)
    {
        lock (_sync)
        {
            double now = TellLoss();
            Put(line with { Id = id, T = now });
        }
    }

    /// <summary>Writes an event with a time that the caller has taken inside <see cref="Reserve"/>.</summary>
    public void WriteAt(double time, RecipeEvent line)
    {
        lock (_sync)
            Put(line with { Id = id, T = time });
    }

    /// <summary>Keeps other threads from writing, so that the times of the lines stay in order.</summary>
    public Lock.Scope Reserve() => _sync.EnterScope();

    public void WriteObserved(string? leader)
    {
        lock (_sync)
        {
            double now = TellLoss();
            Put(new ObservedEvent(id, now, leader), EventContext.Default.ObservedEvent);
        }
    }

    public void Write(WatchLine line)
    {
        lock (_sync)
            Put(line with { Id = id, T = Now }, EventContext.Default.WatchLine);
    }

    public void Write(SnapshotLine line)
    {
        lock (_sync)
            Put(line with { Id = id, T = Now }, EventContext.Default.SnapshotLine);
    }

    /// <summary>Writes that a lease is held. Returns false if it is lost already, or if nobody is told.</summary>
    public bool Begin(HeldLease held, string what, TimeProvider clock)
    {
        lock (_sync)
        {
            TellLoss();
            RecipeEvent line = Timed(held, what, clock) with { Attempt = held.Attempt };
            if (!held.Lease.IsHeld)
                return false;
            _held = held;
            Put(line);
            return !_isFinished;
        }
    }

    /// <summary>Writes an event of the held lease. If the lease is lost, writes the loss and returns false.</summary>
    public bool Continue(HeldLease held, RecipeEvent line)
    {
        lock (_sync)
        {
            double now = TellLoss();
            if (!held.IsLost)
                Put(line with { Id = id, T = now });
            return !held.IsLost;
        }
    }

    /// <summary>Writes the time until which the lease is now valid.</summary>
    public void Renew(HeldLease held, TimeProvider clock)
    {
        lock (_sync)
        {
            RecipeEvent line = Timed(held, "held", clock);
            TellLoss();
            if (_held == held)
                Put(line);
        }
    }

    /// <summary>Writes the end of a lease: its release, or its loss.</summary>
    public void End(HeldLease held)
    {
        lock (_sync)
        {
            double now = Now; // Taken before the check, so that the lease was held at this time.
            if (Close(held) && held.Detail >= Detail.Token)
                Put(held.Tell(held.Ending) with { Id = id, T = now });
        }
    }

    /// <summary>Writes the end of the held lease, if there is one, and nothing after it.</summary>
    public void Finish()
    {
        lock (_sync)
        {
            if (_held is { } held)
                End(held);
            _isFinished = true;
        }
    }

    /// <summary>Ends a lease without an event. If it is lost, writes the loss and returns false.</summary>
    public bool Close(HeldLease held)
    {
        lock (_sync)
        {
            TellLoss();
            if (_held != held)
                return false;
            _held = null;
            return true;
        }
    }

    /// <summary>Writes a loss if there is one.</summary>
    public void Look()
    {
        lock (_sync)
            TellLoss();
    }

    // Returns the time for the next line. It is taken before the check: the process may be paused in between.
    private double TellLoss()
    {
        double now = Now;
        if (_held is not { } held || held.Lease.IsHeld)
            return now;
        held.IsLost = true;
        _held = null;
        if (held.Detail >= Detail.Token)
            Put(held.Tell("lost") with { Id = id, T = Now });
        return Now;
    }

    private RecipeEvent Timed(HeldLease held, string what, TimeProvider clock) => held.Tell(what) with
    {
        Id = id,
        T = Now,
        Until = held.Detail >= Detail.Until ? TimeOf(held.Lease.ValidUntil, clock) : null,
    };

    private void Put(RecipeEvent line) => Put(line, SparseEventContext.Default.RecipeEvent);

    private void Put<T>(T line, JsonTypeInfo<T> type)
    {
        if (_isFinished)
            return;
        byte[] text = [.. JsonSerializer.SerializeToUtf8Bytes(line, type), (byte)'\n'];
        try
        {
            output.Write(text);
            output.Flush();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            if (!NeedsReader)
                return;
            _isFinished = true;
            Failed?.Invoke(failure);
        }
    }
}
