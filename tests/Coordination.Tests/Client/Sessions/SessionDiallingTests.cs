using Coordination.Sessions;
using Coordination.Transports;
using static Coordination.Sessions.SessionOutputKind;

namespace Coordination.Tests.Client.Sessions;

/// <summary>Which server a client asks, and when.</summary>
public sealed class SessionDiallingTests : SessionMachineFixture
{
    [Fact]
    public void Transports_are_tried_in_order_without_a_pause_and_then_there_is_one()
    {
        SessionMachine machine = Make(transports: 3);
        machine.Start(0);

        Assert.Equal([0, 1, 2], FailRound(machine, now: 1));
        Assert.Equal(SessionPhase.BackingOff, machine.Phase);
    }

    [Theory]
    [InlineData(0, new[] { 1, 2, 0 })]
    [InlineData(1, new[] { 0, 2, 1 })]
    [InlineData(2, new[] { 0, 1, 2 })]
    public void A_transport_whose_server_fell_silent_is_tried_last(int silent, int[] order)
    {
        SessionMachine machine = Make(transports: 3);
        machine.Start(0);
        for (int transport = 0; transport < silent; transport++)
            machine.Closed(0, CloseReason.Unreachable);
        machine.Connected(0, Granted(1));
        Take(machine);

        Assert.Equal(order, FailRound(machine, TickUntilDialling(machine)));
        Assert.Equal(order, FailRound(machine, TickUntilDialling(machine)));
    }

    [Fact]
    public void After_a_closed_connection_the_first_transport_is_the_first_again()
    {
        SessionMachine machine = Make(transports: 3);
        machine.Start(0);
        machine.Connected(0, Granted(1));
        long now = TickUntilDialling(machine);
        machine.Connected(now, Granted(1));
        Take(machine);

        machine.Closed(now, CloseReason.Disconnected);

        Assert.Equal([0, 1, 2], FailRound(machine, TickUntilDialling(machine)));
    }

    [Fact]
    public void A_server_that_does_not_answer_is_left_for_another()
    {
        SessionMachine machine = Make(transports: 2);
        machine.Start(0);
        Take(machine);

        machine.Tick(3_000);

        SessionOutput[] outputs = Take(machine);
        Assert.Equal([HangUp, Dial], outputs.Select(output => output.Kind));
        Assert.Equal(1, outputs[1].Transport);
    }

    [Fact]
    public void Pauses_grow_up_to_their_limit_and_begin_anew_after_an_answer()
    {
        Machine.Start(0);
        long now = 0;
        var pauses = new List<long>();
        for (int i = 0; i < 12; i++)
        {
            Machine.Closed(now, CloseReason.Unreachable);
            pauses.Add(Machine.NextDue - now);
            now = Machine.NextDue;
            Machine.Tick(now);
        }

        Assert.All(pauses, pause => Assert.InRange(pause, 0, 5_000));
        Assert.InRange(pauses[^1], 2_500, 5_000);
        Machine.Connected(now, Granted(1));
        Machine.Answered(now, now);
        Machine.Closed(now, CloseReason.Disconnected);
        Assert.InRange(Machine.NextDue - now, 0, 50);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(double.NaN)]
    [InlineData(-1e9)]
    public void A_random_source_that_fails_or_draws_nonsense_still_leads_to_a_pause(double? drawn)
    {
        SessionMachine machine = Make(random: new BrokenRandom(drawn));
        machine.Start(0);

        machine.Closed(0, CloseReason.Unreachable);

        Assert.Equal(SessionPhase.BackingOff, machine.Phase);
        Assert.InRange(machine.NextDue, 0, 50);
    }

    [Fact]
    public void While_a_session_stands_a_pause_is_at_most_a_sixth_of_its_time_out()
    {
        GoUp();
        long now = 10;
        for (int i = 0; i < 20 && Machine.Session is not null; i++)
        {
            Machine.Closed(now, CloseReason.Unreachable);
            Assert.InRange(Machine.NextDue - now, 0, 1_500);
            now = Machine.NextDue;
            Machine.Tick(now);
        }

        Assert.Null(Machine.Session);
    }

    [Fact]
    public void A_ticket_is_taken_up_and_where_it_is_gone_a_new_session_is_opened()
    {
        var ticket = new SessionTicket(new SessionId(42), default);
        SessionMachine machine = Make(resume: ticket);
        machine.Start(0);
        SessionOutput first = Assert.Single(Take(machine));

        machine.Connected(10, default);

        SessionOutput[] second = Take(machine);
        Assert.Equal(ticket, first.Ticket);
        Assert.Equal([HangUp, Dial], second.Select(output => output.Kind));
        Assert.Equal(SessionId.None, second[1].Ticket.Id);
    }

    [Fact]
    public void Where_all_servers_are_behind_for_a_whole_time_out_a_new_session_begins_from_zero()
    {
        Machine.Start(0);
        long now = 0;
        bool isFromZero = false;
        while (!isFromZero && now < 60_000)
        {
            isFromZero = Take().Any(output => output is { Kind: Dial, FromZero: true });
            if (isFromZero)
                break;
            Machine.Closed(now, CloseReason.Refused);
            now = Machine.NextDue;
            Machine.Tick(now);
        }

        Assert.InRange(now, 9_000, 15_000);
    }

    [Fact]
    public void A_server_without_a_quorum_does_not_keep_the_next_one_from_being_asked_from_zero()
    {
        SessionMachine machine = Make(transports: 2);
        machine.Start(0);
        long now = 0;
        while (!Take(machine).Last(output => output.Kind == Dial).FromZero)
        {
            machine.Closed(now, CloseReason.Refused);
            machine.Closed(now, CloseReason.Refused);
            now = TickUntilDialling(machine);
        }

        machine.Connected(now, Granted(1) with { IsReadOnly = true });

        Assert.Contains(Take(machine), output => output is { Kind: Dial, Transport: 1, FromZero: true });
    }

    private sealed class BrokenRandom(double? drawn) : Random
    {
        public override double NextDouble() => drawn ?? throw new InvalidOperationException("No more numbers.");
    }

    [Fact]
    public void A_server_that_is_far_away_gets_more_time_with_each_failure()
    {
        long dialledAt = 0;
        var limits = new List<long>();
        Machine.Start(0);
        while (limits.Count < 4)
        {
            long now = Machine.NextDue;
            if (Machine.Phase == SessionPhase.Dialling)
                limits.Add(now - dialledAt);
            Machine.Tick(now);
            dialledAt = now;
        }

        Assert.Equal([3_000, 6_000, 8_100, 8_100], limits);
    }

    private static long TickUntilDialling(SessionMachine machine)
    {
        long now = 0;
        while (machine.Phase != SessionPhase.Dialling)
            machine.Tick(now = machine.NextDue);
        return now;
    }

    private static List<int> FailRound(SessionMachine machine, long now)
    {
        var tried = new List<int>();
        while (machine.Phase == SessionPhase.Dialling)
        {
            tried.AddRange(Take(machine).Where(output => output.Kind == Dial).Select(output => output.Transport));
            machine.Closed(now, CloseReason.Unreachable);
        }

        return tried;
    }
}
