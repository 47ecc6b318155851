using Coordination.Requests;
using Coordination.Testing.Contracts;
using Coordination.Testing.Contracts.Cases;

namespace Coordination.Contract.Tests.Errors;

/// <summary>
/// A file between a caller and an ensemble that makes errors, and the operations that meet them. What the ensemble
/// makes is found in its code: <see cref="EnsembleErrors"/>.
/// </summary>
/// <param name="File">Below <c>src</c>.</param>
/// <param name="Codes">The errors it makes.</param>
/// <param name="Operations">Who meets them; nobody where a reason says why.</param>
/// <param name="Reason">Why nobody does.</param>
internal sealed record ErrorOrigin(string File, ErrorCode[] Codes, OpCode[] Operations, string? Reason = null)
{
    private const string Client = "Coordination.Client/";

    private static readonly OpCode[] Creations =
        [OpCode.Create, OpCode.Create2, OpCode.CreateContainer, OpCode.CreateTtl];

    public static ErrorOrigin[] All { get; } =
    [
        new("Coordination.Protocol/DecodeFaultExtensions.cs",
            [ErrorCode.BadArguments, ErrorCode.Unimplemented, ErrorCode.MarshallingError], [],
            "They answer bytes that are no typed request; those that break a rule of paths are refused alike by ours."),
        new("Coordination.Transports.Tcp/Server/RequestIntake.cs", [ErrorCode.AuthFailed], [],
            "SASL is the wire's own: no typed request carries it."),
        new("Coordination.Transports.Tcp/Server/ServerConnectionRequests.cs", [ErrorCode.MarshallingError], [],
            "Which answer is too long depends on limits: FrameLimitTests, SlowReaderTests."),
        new("Coordination.Transports.Tcp/Client/CallFailures.cs", [ErrorCode.MarshallingError], [],
            "Which answer cannot be read depends on the server: UnreadableAnswerTests."),
        new("Coordination.Transports.Tcp/Server/Admin/GuardedCommands.cs", [ErrorCode.NoAuth], [],
            "It answers over HTTP: GuardedCommandTests."),
        new("Coordination.Transports.Tcp/Server/RequestRefusal.cs", [ErrorCode.BadArguments], [],
            "Only clients of the first release are told so; others refuse the request themselves."),
        new("Coordination.Transports.Raft/Replicas/Reconfigurer.cs",
            [ErrorCode.BadVersion, ErrorCode.BadArguments, ErrorCode.NewConfigNoQuorum, ErrorCode.ConnectionLoss], [],
            "Members are changed by clients only where an option allows it: ReconfigurationTests."),
        new("Coordination.Transports.Tcp/Client/AnswerRelay.cs", [ErrorCode.BadArguments],
            [.. Creations, OpCode.SetData, OpCode.SetAcl, OpCode.Multi, OpCode.MultiRead, OpCode.SetWatches2,
                OpCode.Auth, OpCode.Reconfig]),

        new(Client + "Calls/CallEnds.cs",
            [ErrorCode.RequestTimeout, ErrorCode.OperationTimeout, ErrorCode.ThrottledOp],
            Calls(operation => operation.TakesChoices)),
        new(Client + "Calls/CallEnds.cs", [ErrorCode.SessionExpired], Calls(operation => operation.EndsWithSession)),
        new(Client + "Calls/CallEnds.cs", [ErrorCode.AuthFailed], Calls(_ => true)),
        new(Client + "Calls/CallEnds.cs", [ErrorCode.ConnectionLoss], Calls(operation => operation.IsWrite)),
        new(Client + "Calls/TreeDeletion.cs", [ErrorCode.NotEmpty, ErrorCode.ThrottledOp], [OpCode.Delete]),
        new(Client + "Transactions/CommitTime.cs", [ErrorCode.OperationTimeout], [OpCode.Multi]),
        new(Client + "Watches/TreeListing.cs", [ErrorCode.MarshallingError], [OpCode.MultiRead]),
        new(Client + "CoordinationClient.cs", [ErrorCode.AuthFailed], [], "It ends the waiting for a connection."),
    ];

    public IEnumerable<(string File, ErrorCode Code)> Places => Codes.Select(code => (File, code));

    public IEnumerable<Refusal> Refusals =>
        Operations.SelectMany(operation => Codes.Select(code => new Refusal(operation, code)));

    // What can come of a call follows from what it takes: BadInputTests hold that to its method.
    private static OpCode[] Calls(Func<ClientOperation, bool> which) =>
    [
        .. ClientOperation.All.Where(operation => !operation.IsComposed && which(operation))
            .Select(operation => operation.OpCode).Distinct(),
    ];
}
