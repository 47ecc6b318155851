namespace Coordination.Testing;

/// <summary>
/// Tells what happened in a failed run: the calls of the processes, what they held, the faults that struck them, and
/// what looks wrong.
/// </summary>
internal sealed class StoryTeller
{
    /// <summary>
    /// The greatest number of lines. Of a longer story only the end is told, and everything that looks wrong.
    /// </summary>
    private const int MostRows = 5_000;

    private readonly Simulation _simulation;
    private readonly IReadOnlyList<TracedEvent> _events;
    private readonly Exception _failure;
    private readonly History _application; // The calls that nobody has recorded.
    private readonly TreeHistory _tree;
    private readonly IReadOnlyList<Tenure> _tenures;
    private readonly RecipeLines _lines;
    private readonly StoryMarks _marks = new();

    private StoryTeller(Simulation simulation, IReadOnlyList<TracedEvent> events, Exception failure)
    {
        (_simulation, _events, _failure) = (simulation, events, failure);
        _tree = new TreeHistory(simulation.Record);
        _tenures = Tenure.FindAll(simulation.Record.HeldPlaces, _tree);
        _lines = new RecipeLines(_tenures.Select(tenure => tenure.Line));
        _application = ApplicationCalls.Of(simulation.Record.Wire);
    }

    private History History => _simulation.History;

    /// <summary>Tells the story. An error in it does not hide the failure, but becomes its last line.</summary>
    /// <param name="simulation">The failed run.</param>
    /// <param name="events">Its events.</param>
    /// <param name="failure">The reason.</param>
    public static FailureStory Tell(Simulation simulation, IReadOnlyList<TracedEvent> events, Exception failure)
    {
        try
        {
            return new StoryTeller(simulation, events, failure).Tell();
        }
        catch (Exception untold)
        {
            var row = new StoryRow(
                simulation.Elapsed, "test", StoryRowKind.Failure, $"The story could not be told: {untold}");
            return new FailureStory([row.Process], [row], [], [.. events.Select(happened => happened.ToEvent())]);
        }
    }

    private FailureStory Tell()
    {
        Exception cause = (_failure as SpawnedBodyException)?.InnerException ?? _failure;
        foreach (History calls in (History[])[History, _application])
        {
            StaleWrites.Mark(calls, _tree, _marks);
            LateWrites.Mark(calls, _tenures, _lines, _tree, _marks);
            RepeatedWrites.Mark(calls, _tree, _marks);
            NamedCalls.Mark(calls, cause, _marks);
        }

        LateWatches.Mark(_simulation.Record, _tree, _marks);

        StoryRow[] rows =
        [
            .. Calls().Concat(Tenures()).Concat(Holdings()).Concat(Watches()).Concat(Faults()).Concat(Expiries())
                .Concat(OpenWaits.Of(_simulation.Record.HeldPlaces, _tenures, _tree))
                .Concat(Notes()).Concat(Caught()).Concat(ConnectionRows.Of(_simulation.Record.Wire, _lines))
                .Concat(_simulation.Record.Requests.SelectMany(RequestRows.Of)).OrderBy(row => row.At),
            new StoryRow(_simulation.Elapsed, "test", StoryRowKind.Failure, _failure.Message),
        ];
        StoryRow[] told = [.. rows.Where((row, i) => row.Mark is not null || i >= rows.Length - MostRows)];
        HashSet<string> present = [.. told.Select(row => row.Process)];
        return new FailureStory(
            [.. _simulation.Processes.All.Select(process => process.Name).Where(present.Contains)],
            told,
            [.. Bars()],
            [.. _events.Select(happened => happened.ToEvent())]);
    }

    private IEnumerable<StoryRow> Calls() =>
        from call in History.Operations.Concat(_application.Operations)
        let whole = call.Transaction ?? [call]
        where whole[0] == call
        let marks = whole.Select(_marks.Of).OfType<string>().ToArray()
        select new StoryRow(call.InvokedAt, call.Process, StoryRowKind.Call, CallText.Of(whole))
        {
            Mark = marks.Length == 0 ? null : string.Join(". ", marks),
            IsDetail = whole.All(operation => _lines.Hold(operation.Key)),
        };

    private IEnumerable<StoryRow> Tenures()
    {
        foreach (Tenure tenure in _tenures)
        {
            yield return new StoryRow(tenure.From, tenure.Process, StoryRowKind.Hold,
                $"holds {tenure.Line}, token {tenure.Token}");
            if (tenure.Until is { } until)
                yield return new StoryRow(until, tenure.Process, StoryRowKind.Hold, tenure.Loss is null
                    ? $"gives back {tenure.Line}"
                    : $"has lost {tenure.Line}, token {tenure.Token}: {tenure.Loss}");
        }
    }

    // What the test has recorded itself. Most of it is a lock that is told already.
    private IEnumerable<StoryRow> Holdings() =>
        from holding in History.Holdings
        let mark = _marks.Of(holding)
        select new StoryRow(holding.From, holding.Process, StoryRowKind.Hold,
            $"works as the holder of '{holding.Resource}', token {holding.FencingToken}")
        {
            Mark = mark,
            IsDetail = mark is null,
        };

    private IEnumerable<StoryRow> Watches() =>
        from watch in History.Streams
        let mark = _marks.Of(watch)
        select new StoryRow(watch.OpenedAt, watch.Process, StoryRowKind.Call,
            $"watches {watch.Path}{(watch.IsRecursive ? " and everything below" : "")}")
        {
            Mark = mark,
            IsDetail = mark is null && _lines.Hold(watch.Path.Value),
        };

    private IEnumerable<StoryRow> Faults() =>
        from fault in _simulation.Journal.Struck
        let time = FaultText.Lasts(fault.Kind) ? fault.Until - fault.At : null
        select new StoryRow(fault.At, fault.Process, StoryRowKind.Fault, FaultText.Of(fault.Kind, time))
        {
            IsDetail = fault.Kind == FaultKind.SlowMessage || !fault.IsAtWork,
        };

    private IEnumerable<StoryRow> Expiries()
    {
        foreach (Expiry expiry in _simulation.Record.Expiries)
        {
            if (_tree.OwnerOf(expiry.Session) is { } process)
                yield return new StoryRow(
                    expiry.At, process, StoryRowKind.Connection, "is given up by the ensemble: its session expires");
        }
    }

    private IEnumerable<StoryRow> Notes() =>
        from note in _events
        where note.IsNote
        select new StoryRow(note.Time, note.Process, StoryRowKind.Note, $"{note.What} {note.Subject}".TrimEnd());

    private IEnumerable<StoryRow> Caught() =>
        from caught in _simulation.Record.Caught
        select new StoryRow(caught.At, caught.Process, StoryRowKind.Note,
            $"logs {caught.Error.GetType().Name} of its background work: {ExceptionText.Of(caught.Error)}");

    private IEnumerable<StoryBar> Bars()
    {
        TimeSpan end = _simulation.Elapsed;
        foreach (Tenure tenure in _tenures)
            yield return new StoryBar(tenure.Process, tenure.From, tenure.Until ?? end, IsFault: false);
        foreach (StruckFault fault in _simulation.Journal.Struck.Where(fault => FaultText.Lasts(fault.Kind)))
            yield return new StoryBar(fault.Process, fault.At, fault.Until ?? end, IsFault: true);
    }
}
