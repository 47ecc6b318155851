using Coordination.Requests;
using Coordination.Testing;

namespace Coordination.Tests.Testing;

public sealed class LinearizabilityTests
{
    private static readonly byte[][] Values = [[1], [2]];

    private static int Cases { get; } = TestScale.Cases(4_000, quick: 1_000);

    [Fact]
    public void The_search_agrees_with_trying_all_orders_on_tiny_histories_of_a_register()
    {
        int linearizable = Compare(new RegisterModel(), DrawRegister, cases: Cases);

        // Neither verdict is rare, or the comparison would show little.
        Assert.InRange(linearizable, Cases / 10, Cases * 9 / 10);
    }

    [Fact]
    public void The_search_agrees_with_trying_all_orders_on_tiny_histories_of_a_counter()
    {
        int linearizable = Compare((SequentialModel<long>)Models.Counter, DrawCounter, cases: Cases);

        Assert.InRange(linearizable, Cases / 10, Cases * 9 / 10);
    }

    [Fact]
    public void The_search_agrees_with_trying_all_orders_on_tiny_histories_of_a_lock()
    {
        int linearizable = Compare((SequentialModel<LockModel.State>)Models.Lock, DrawLock, cases: Cases);

        Assert.InRange(linearizable, Cases / 10, Cases * 9 / 10);
    }

    [Fact]
    public void The_search_agrees_with_trying_all_orders_on_tiny_histories_of_a_plain_register()
    {
        int linearizable = Compare(new PlainRegisterModel(), DrawPlainRegister, cases: Cases);

        Assert.InRange(linearizable, Cases / 10, Cases * 9 / 10);
    }

    [Fact]
    public void A_write_of_the_present_value_may_take_effect_after_another_write()
    {
        var history = new History(TimeProvider.System);
        HistoryOperation same = history.Invoke("a", "r", new PlainRegisterModel.Write(0));
        history.Invoke("b", "r", new PlainRegisterModel.Write(1)).Answer(null);
        same.Answer(null);
        history.Invoke("a", "r", new PlainRegisterModel.Read()).Answer(0);

        Assert.Null(new PlainRegisterModel().FindFault(history.Operations));
    }

    [Fact]
    public void Many_overlapping_reads_of_a_model_that_does_not_tell_them_are_not_tried_in_each_order()
    {
        var history = new History(TimeProvider.System);
        HistoryOperation write = history.Invoke("w", "r", new PlainRegisterModel.Write(1));
        HistoryOperation[] reads =
            [.. Enumerable.Range(0, 16).Select(i => history.Invoke($"r{i}", "r", new PlainRegisterModel.Read()))];
        write.Answer(null);
        for (int i = 0; i < reads.Length; i++)
            reads[i].Answer(i == 0 ? 0 : 1);
        var model = new PlainRegisterModel();

        Assert.Null(model.FindFault(history.Operations));

        Assert.InRange(model.Steps, reads.Length, 20 * reads.Length);
    }

    [Fact]
    public void A_read_that_goes_back_in_time_is_named()
    {
        var history = new History(TimeProvider.System);
        history.Invoke("a", "/x", new CreateRequest("/x", Values[0], Acl.Open, CreateMode.Persistent))
            .Answer(new CreateResponse("/x", Stat(5, 0)));
        history.Invoke("a", "/x", new SetDataRequest("/x", Values[1], -1)).Answer(new SetDataResponse(Stat(5, 1)));
        history.Invoke("b", "/x", new GetDataRequest("/x")).Answer(new GetDataResponse(Values[0], Stat(5, 0)));

        var failure = Assert.Throws<CheckFailedException>(() =>
            new HistoryChecks(history).Linearizable(Models.Register));

        Assert.Contains("'/x' is not linearizable as a versioned register", failure.Message);
        Assert.Contains("places 2 of 3", failure.Message);
    }

    [Fact]
    public void An_unknown_write_may_take_effect_late_or_never_but_not_twice()
    {
        Assert.Null(FaultOfUnknownWrite(readsAfter: [0, 0, 1, 1]));
        Assert.Null(FaultOfUnknownWrite(readsAfter: [0, 0]));
        Assert.NotNull(FaultOfUnknownWrite(readsAfter: [1, 0]));

        static string? FaultOfUnknownWrite(int[] readsAfter)
        {
            var history = new History(TimeProvider.System);
            history.Invoke("a", "/x", new CreateRequest("/x", Values[0], Acl.Open, CreateMode.Persistent))
                .Answer(new CreateResponse("/x", Stat(5, 0)));
            history.Invoke("a", "/x", new SetDataRequest("/x", Values[1], -1)).MayHaveHappened();
            foreach (int version in readsAfter)
                history.Invoke("b", "/x", new GetDataRequest("/x"))
                    .Answer(new GetDataResponse(Values[version], Stat(5, version)));
            return Models.Register.FindFault(history.Operations);
        }
    }

    [Fact]
    public void A_long_history_of_one_key_is_judged_without_searching_for_ever()
    {
        var random = new SeededRandom(3);
        var history = new History(TimeProvider.System);
        int operations = TestScale.Factor > 1 ? 20_000 : 5_000;
        DrawTrueRegister(random, history, operations, clients: 8, lost: 0.02);

        Assert.Null(Models.Register.FindFault(history.Operations.Where(Models.Register.Covers).ToArray()));
    }

    /// <summary>If the deletion is tried first, any of the lost writes might seem to repair that.</summary>
    [Fact]
    public void A_deletion_beside_a_set_is_judged_without_trying_all_lost_writes()
    {
        var history = new History(TimeProvider.System);
        var create = new CreateRequest("/x", default, Acl.Open, CreateMode.Persistent);
        history.Invoke("a", "/x", create).Answer(new CreateResponse("/x", Stat(1, 0)));
        history.Invoke("lost", "/x", create).MayHaveHappened();
        for (byte value = 0; value < 40; value++)
            history.Invoke("lost", "/x", new SetDataRequest("/x", new[] { value }, -1)).MayHaveHappened();
        HistoryOperation delete = history.Invoke("a", "/x", new DeleteRequest("/x", -1));
        history.Invoke("b", "/x", new SetDataRequest("/x", "b"u8.ToArray(), -1))
            .Answer(new SetDataResponse(Stat(1, 1)));
        delete.Answer(EmptyResponse.Instance);
        history.Invoke("a", "/x", new ExistsRequest("/x")).Refuse(ErrorCode.NoNode);

        Assert.Null(Models.Register.FindFault(history.Operations));
    }

    [Fact]
    public void A_wrong_read_is_found_without_trying_all_lost_writes()
    {
        var history = new History(TimeProvider.System);
        for (byte value = 0; value < 20; value++)
        {
            byte[] data = [value];
            history.Invoke("lost", "/x", new CreateRequest("/x", data, Acl.Open, CreateMode.Persistent))
                .MayHaveHappened();
            history.Invoke("lost", "/x", new SetDataRequest("/x", data, -1)).MayHaveHappened();
            history.Invoke("lost", "/x", new DeleteRequest("/x", -1)).MayHaveHappened();
        }

        history.Invoke("a", "/x", new GetDataRequest("/x"))
            .Answer(new GetDataResponse("never written"u8.ToArray(), Stat(1, 0)));

        Assert.NotNull(Models.Register.FindFault(history.Operations));
    }

    [Fact]
    public void Two_znodes_of_one_transaction_have_the_same_czxid()
    {
        var history = new History(TimeProvider.System);
        var create = new CreateRequest("/x", default, Acl.Open, CreateMode.Persistent);
        (object Input, Response? Output)[] steps =
        [
            (create, new CreateResponse("/x", Stat(1, 0))),
            (new SetDataRequest("/x", default, -1), new SetDataResponse(Stat(1, 1))),
            (new DeleteRequest("/x", -1), null),
            (create, new CreateResponse("/x", Stat(1, 0))),
        ];
        HistoryOperation[] transaction = [.. steps.Select(step => history.Invoke("a", "/x", step.Input))];
        foreach ((HistoryOperation operation, Response? output) in transaction.Zip(steps.Select(step => step.Output)))
        {
            operation.Transaction = transaction;
            operation.Answer(output);
        }

        // This makes version 1 of the second znode, although an answered write has made that of the first.
        history.Invoke("a", "/x", new SetDataRequest("/x", "lost"u8.ToArray(), -1)).MayHaveHappened();
        history.Invoke("b", "/x", new GetDataRequest("/x")).Answer(new GetDataResponse("lost"u8.ToArray(), Stat(1, 1)));

        Assert.Null(Models.Register.FindFault(history.Operations));
    }

    private static int Compare<TState>(SequentialModel<TState> model, Action<SeededRandom, History> draw, int cases)
        where TState : IEquatable<TState>
    {
        int linearizable = 0;
        for (ulong seed = 1; seed <= (ulong)cases; seed++)
        {
            var history = new History(TimeProvider.System);
            draw(new SeededRandom(seed), history);
            HistoryOperation[] operations = [.. history.Operations.Where(model.Covers)];
            bool found = model.FindFault(operations) is null;
            Assert.True(found == BruteForce.IsLinearizable(model, operations),
                $"seed {seed}: the search says {found}\n{string.Join("\n", operations)}");
            linearizable += found ? 1 : 0;
        }

        return linearizable;
    }

    // Answers are drawn among those that can be right somewhere, so that about half of the histories are linearizable.
    private static void DrawRegister(SeededRandom random, History history) =>
        Interleave(random, history, operations: 6, clients: 3, (process, random) =>
    {
        object input = random.Next(5) switch
        {
            0 => new CreateRequest("/x", Values[random.Next(2)], Acl.Open, CreateMode.Persistent),
            1 => new DeleteRequest("/x", random.Next(-1, 2)),
            2 => new GetDataRequest("/x"),
            _ => new SetDataRequest("/x", Values[random.Next(2)], random.Next(-1, 2)),
        };
        HistoryOperation operation = history.Invoke(process, "/x", input);
        Zxid czxid = new(random.Next(1, 3));
        int version = random.Next(0, 3);
        return () =>
        {
            if (random.Chance(0.15))
                operation.MayHaveHappened();
            else if (random.Chance(0.3))
                operation.Refuse(input is CreateRequest
                    ? ErrorCode.NodeExists : random.Chance(0.5) ? ErrorCode.NoNode : ErrorCode.BadVersion);
            else
                operation.Answer(AnswerOf(input, Values[random.Next(2)], Stat(czxid.Value, version)));
        };
    });

    private static Response AnswerOf(object input, byte[] value, Stat stat) => input switch
    {
        CreateRequest => new CreateResponse("/x", stat with { Version = 0 }),
        SetDataRequest => new SetDataResponse(stat),
        GetDataRequest => new GetDataResponse(value, stat),
        _ => EmptyResponse.Instance,
    };

    private static void DrawPlainRegister(SeededRandom random, History history) =>
        Interleave(random, history, operations: 7, clients: 3, (process, random) =>
    {
        bool isRead = random.Chance(0.4);
        HistoryOperation operation = history.Invoke(process, "r", isRead
            ? new PlainRegisterModel.Read() : new PlainRegisterModel.Write(random.Next(2)));
        return () =>
        {
            if (random.Chance(0.15))
                operation.MayHaveHappened();
            else
                operation.Answer(isRead ? random.Next(2) : null);
        };
    });

    private static void DrawCounter(SeededRandom random, History history) =>
        Interleave(random, history, operations: 7, clients: 3, (process, random) =>
    {
        bool isRead = random.Chance(0.4);
        HistoryOperation operation = history.Invoke(process, "n", isRead
            ? new CounterModel.Read() : new CounterModel.Add(1));
        return () =>
        {
            if (random.Chance(0.2))
                operation.MayHaveHappened();
            else
                operation.Answer(random.Chance(0.2) && !isRead ? null : random.NextInt64(0, 4));
        };
    });

    private static void DrawLock(SeededRandom random, History history) =>
        Interleave(random, history, operations: 6, clients: 3, (process, random) =>
    {
        HistoryOperation operation = history.Invoke(process, "l", random.Chance(0.5)
            ? new LockModel.Acquire() : new LockModel.Release());
        return () =>
        {
            if (random.Chance(0.15))
                operation.MayHaveHappened();
            else if (random.Chance(0.5))
                operation.Refuse(ErrorCode.NodeExists);
            else
                operation.Answer(null);
        };
    });

    private static void Interleave(
        SeededRandom random, History history, int operations, int clients, Func<string, SeededRandom, Action> invoke)
    {
        var running = new Action?[clients];
        int left = random.Next(1, operations + 1);
        while (left > 0 || running.Any(end => end is not null))
        {
            int client = random.Next(clients);
            if (running[client] is { } end)
            {
                end();
                running[client] = null;
            }
            else if (left > 0)
            {
                left--;
                running[client] = invoke($"p{client}", random);
            }
        }
    }

    // A true register behind it: each operation takes effect somewhere between its invocation and its return, an
    // unknown one perhaps never.
    private static void DrawTrueRegister(SeededRandom random, History history, int operations, int clients, double lost)
    {
        (byte[] data, int version) = ([], 0);
        history.Invoke("p0", "/x", new CreateRequest("/x", data, Acl.Open, CreateMode.Persistent))
            .Answer(new CreateResponse("/x", Stat(1, 0)));
        Interleave(random, history, operations, clients, (process, random) =>
        {
            bool isRead = random.Chance(0.5);
            byte[] value = BitConverter.GetBytes(random.Next());
            HistoryOperation operation = history.Invoke(process, "/x", isRead
                ? new GetDataRequest("/x") : new SetDataRequest("/x", value, -1));
            bool happensEarly = random.Chance(0.5);
            Response? answer = happensEarly ? Do() : null;
            return () =>
            {
                bool isLost = !isRead && random.Chance(lost);
                if (isLost && answer is null && random.Chance(0.5))
                    answer = EmptyResponse.Instance; // It never happens.
                answer ??= Do();
                if (isLost)
                    operation.MayHaveHappened();
                else
                    operation.Answer(answer);
            };

            Response Do()
            {
                if (isRead)
                    return new GetDataResponse(data, Stat(1, version));
                (data, version) = (value, version + 1);
                return new SetDataResponse(Stat(1, version));
            }
        });
    }

    private static Stat Stat(long czxid, int version) =>
        default(Stat) with { Czxid = new Zxid(czxid), Version = version };
}
