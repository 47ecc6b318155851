using System.Net;
using System.Net.Sockets;
using Coordination.Testing.UserCode;
using Coordination.Work;

namespace Coordination.Testing;

/// <summary>
/// A request from one process to another, and its answer, on a connection of their own. The faults that strike messages
/// of the client to the ensemble strike these too.
/// </summary>
internal sealed class HttpExchange
{
    private static readonly Faults Calm = Faults.None;

    private readonly HttpRequestMessage _request;
    private readonly HttpServer? _server;
    private readonly FaultTransport? _network; // Null if the client has no faults.
    private readonly Completion<HttpResponseMessage> _answer;

    private HttpExchange(SimulatedProcess client, HttpRequestMessage request, Uri address)
    {
        Client = client;
        What = $"{request.Method} {address}";
        SentAt = client.Simulation.Elapsed;
        _request = request;
        _server = client.Simulation.Processes.Hosts.Find(address, client.HttpRandom);
        _network = _server?.Process == client ? null : client.Network;
        _answer = new Completion<HttpResponseMessage>(client.TimeProvider);
    }

    public SimulatedProcess Client { get; }

    /// <summary>The process that answers; null if there is none.</summary>
    public SimulatedProcess? Server => _server?.Process;

    /// <summary>The method and the address.</summary>
    public string What { get; }

    public TimeSpan SentAt { get; }

    /// <summary>When the server got the request; null if it did not.</summary>
    public TimeSpan? ArrivedAt { get; private set; }

    /// <summary>The server's answer, or its error; null if it has none yet.</summary>
    public string? Answer { get; private set; }

    /// <summary>What the client has got in the end; null while it waits.</summary>
    public string? Outcome { get; private set; }

    /// <summary>When the client had its answer, or gave up; null while it waits.</summary>
    public TimeSpan? EndedAt { get; private set; }

    private TimeSpan Now => Client.Simulation.Elapsed;

    /// <summary>Sends a request of a process to the process that answers for its host.</summary>
    /// <exception cref="HttpRequestException">There is no connection, or it broke before the answer.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled. The request goes on.</exception>
    public static async Task<HttpResponseMessage> SendAsync(
        SimulatedProcess client, HttpRequestMessage request, CancellationToken cancellationToken)
    {
        client.CheckThread();
        if (request.RequestUri is not { IsAbsoluteUri: true } address)
            throw new InvalidOperationException("The request has no absolute address.");
        HttpRequestMessage copy = await HttpCopy.OfAsync(request).ConfigureAwait(false);
        client.CheckThread();
        cancellationToken.ThrowIfCancellationRequested();
        var exchange = new HttpExchange(client, copy, address);
        client.Simulation.Record.Requests.Add(exchange);
        HttpResponseMessage response = await exchange.RunAsync(cancellationToken).ConfigureAwait(false);
        response.RequestMessage = request;
        return response;
    }

    private async Task<HttpResponseMessage> RunAsync(CancellationToken cancellationToken)
    {
        Client.Tell("sends", What, number: null);
        using CancellationTokenRegistration cancellation = cancellationToken.UnsafeRegister(
            static (state, token) => ((HttpExchange)state!).Cancel(token), this); // Not null: this.
        Server?.Crashed += OnServerCrashed;
        try
        {
            Send();
            HttpResponseMessage response = await _answer.Task.ConfigureAwait(false);
            End($"{(int)response.StatusCode}");
            return response;
        }
        catch (Exception error)
        {
            End(error is OperationCanceledException ? "given up" : error.Message);
            throw;
        }
        finally
        {
            Server?.Crashed -= OnServerCrashed;
        }
    }

    private void End(string outcome)
    {
        (Outcome, EndedAt) = (outcome, Now);
        Client.Tell("sees", $"{What}: {outcome}", number: null);
    }

    private void Send()
    {
        if (Client.IsCrashed)
            return; // It has crashed itself, and its code runs on to this wait.
        if (_server is not { } server)
            Refuse(SocketError.ConnectionRefused, "no process of the simulation answers for this host");
        else if (FindCut(Client, server.Process) is not null || FindCut(server.Process, Client) is not null)
            Refuse(SocketError.TimedOut, "a partition lies between");
        else if (_network is { } network
            && network.Dice.Strikes(FaultKind.RefuseConnection, network.Faults.RefuseConnection))
            Refuse(SocketError.ConnectionRefused, "a fault of the simulation");
        else if (!IsLost(FaultKind.LoseRequest, _network?.Faults.LoseRequest))
            Carry(Client, server.Process, () => _ = AnswerAsync(server));
    }

    // Runs in the server. An answer that fails is an answer too, as on every web server.
    private async Task AnswerAsync(HttpServer server)
    {
        ArrivedAt = Now;
        server.Process.Tell("gets", $"{What} from {Client}", number: null);
        HttpResponseMessage response;
        try
        {
            response = await HttpCopy.OfAsync(await server.Answer(_request).ConfigureAwait(false))
                .ConfigureAwait(false);
            Answer = $"{(int)response.StatusCode}";
        }
        catch (Exception error)
        {
            response = new HttpResponseMessage(HttpStatusCode.InternalServerError);
            Answer = $"{(int)response.StatusCode}, {error.GetType().Name}: {error.Message}";
        }

        server.Process.CheckThread();
        server.Process.Tell("answers", $"{What}: {Answer}", number: null);
        if (!server.Process.IsCrashed && !IsLost(FaultKind.LoseAnswer, _network?.Faults.LoseAnswer))
            Carry(server.Process, Client, () => Receive(response));
    }

    private void Receive(HttpResponseMessage response)
    {
        if (_answer.TrySetResult(response))
            _network?.OnAnswered();
    }

    private void OnServerCrashed() => Carry(Server!, Client, Break); // Not null: it has crashed.

    private void Break() => _answer.TrySetException(new HttpRequestException(
        HttpRequestError.ResponseEnded, "The connection ended before the answer came.",
        new HttpIOException(HttpRequestError.ResponseEnded)));

    private void Refuse(SocketError error, string reason) => After(DrawPatience(), () =>
        _answer.TrySetException(new HttpRequestException(
            HttpRequestError.ConnectionError,
            $"Cannot connect to {_request.RequestUri!.Authority}: {reason}.", // Not null: checked before the copy.
            new SocketException((int)error))));

    // The timer of HttpClient.Timeout cancels on a thread of its own, in real time. A simulation does not listen to it.
    private void Cancel(CancellationToken cancellationToken)
    {
        if (Running.Process is not null)
            _answer.TrySetCanceled(cancellationToken);
    }

    // The client notices a lost message by the end of the connection, or by nothing but silence.
    private bool IsLost(FaultKind kind, double? probability)
    {
        if (_network is not { } network || !network.Dice.Strikes(kind, probability ?? 0))
            return false;
        After(network.Random.Chance(network.Faults.Silence) ? network.DrawSilence() : DrawPatience(), Break);
        return true;
    }

    private void After(TimeSpan time, Action action) => new DelayedWork(Client.TimeProvider, action).Start(time);

    private void Carry(SimulatedProcess from, SimulatedProcess to, Action deliver) =>
        new DelayedWork(to.TimeProvider, () => Arrive(from, to, deliver)).Start(DrawLatency());

    // During a partition a message waits, because TCP sends it again.
    private void Arrive(SimulatedProcess from, SimulatedProcess to, Action deliver)
    {
        if (FindCut(from, to) is not { } cut)
        {
            deliver();
            return;
        }

        cut.Healed += GoOn;

        void GoOn()
        {
            cut.Healed -= GoOn;
            Carry(from, to, deliver);
        }
    }

    private static FaultLink? FindCut(SimulatedProcess from, SimulatedProcess to)
    {
        if (from == to)
            return null;
        FaultLink?[] links = [from.Network?.LinkToFar, to.Network?.LinkToNear];
        return Array.Find(links, static link => link is { IsCut: true });
    }

    private TimeSpan DrawLatency() =>
        _network?.DrawLatency() ?? Client.HttpRandom.NextTime(Calm.MinLatency, Calm.MaxLatency);

    private TimeSpan DrawPatience() => _network?.DrawPatience() ?? DrawLatency();
}
