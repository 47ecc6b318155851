using Coordination.Ensemble;
using Coordination.Ensemble.Connections;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Tests.Ensemble;

public sealed class PumpTests
{
    private readonly EnsembleUnderTest _ensemble = new();

    [Fact]
    public void What_waits_for_a_thread_is_told_once_on_that_of_the_caller()
    {
        ClientUnderTest client = _ensemble.Connect();
        client.Sink.Forget();
        client.Send(new PingRequest());
        client.Send(new ExistsRequest("/missing", Watch: false));

        client.Connection.Pump();
        IReadOnlyList<string> pumped = client.Sink.Told;
        _ensemble.Time.RunPosted();

        Assert.Equal(["1 Ok", "2 NoNode"], pumped);
        Assert.Equal(pumped, client.Sink.Told);
    }

    [Fact]
    public void A_connection_that_is_pumped_and_woken_again_cuts_no_other_off_its_chain()
    {
        ClientUnderTest[] clients = [_ensemble.Connect(), _ensemble.Connect(), _ensemble.Connect()];
        EnsembleConnection[] connections = [.. clients.Select(client => (EnsembleConnection)client.Connection)];
        ServingState state = connections[0].State;
        Array.ForEach(clients, client => client.Sink.Forget());

        EnsembleConnection? first = Answer(1, connections[0], connections[1]);
        connections[0].Pump();
        EnsembleConnection? second = Answer(2, connections[0], connections[2]);
        state.Wake(second);
        state.Wake(first);
        _ensemble.Time.RunPosted();

        Assert.Equal(["1 Ok,2 Ok", "1 Ok", "2 Ok"], clients.Select(client => string.Join(',', client.Sink.Told)));

        EnsembleConnection? Answer(int xid, params EnsembleConnection[] asking)
        {
            lock (state.Gate)
            {
                foreach (EnsembleConnection connection in asking)
                    connection.Requests.Admit(new RequestHeader(xid, 0), new ExistsRequest("/", Watch: false));
                return state.TakeWoken();
            }
        }
    }

    [Fact]
    public void Nothing_is_told_out_of_turn_while_something_else_is()
    {
        ClientUnderTest client = _ensemble.Connect();
        client.Sink.Forget();
        client.Send(new PingRequest());
        client.Send(new ExistsRequest("/missing", Watch: false));
        client.Sink.Meanwhile = _ => client.Connection.Pump();

        _ensemble.Time.RunPosted();

        Assert.Equal(["1 Ok", "2 NoNode"], client.Sink.Told);
    }
}
