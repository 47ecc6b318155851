using System.Globalization;
using Coordination.Ensemble.Connections;
using Coordination.Internal;
using Coordination.Requests;

namespace Coordination.Ensemble.Requests;

/// <summary>
/// Measures answers before they are made, and replaces one that is too long. The error names the size and the limit.
/// </summary>
internal static class LongAnswer
{
    /// <summary>
    /// The bytes to reserve for the answer to a read that is made later. Only lists and multi-reads need any: a get
    /// shares large data with the tree. A list of a session's ephemeral znodes is rare, and takes all the room.
    /// </summary>
    public static long Expect<T>(EnsembleConnection connection, in T request)
        where T : struct, IRequest
    {
        if (typeof(T) == typeof(GetChildrenRequest) || typeof(T) == typeof(MultiReadRequest))
            return Measure(connection, request);
        return typeof(T) == typeof(GetEphemeralsRequest) ? connection.MostWaitingBytes : 0;
    }

    /// <summary>The most bytes that the answer to a request may have.</summary>
    public static int LimitOf<T>(EnsembleConnection connection, in T request)
        where T : IRequest => request is MultiReadRequest { Operations: DivisibleReads }
        ? Math.Min(connection.MostAnswerBytes, connection.MostWaitingBytes)
        : connection.MostAnswerBytes;

    /// <summary>Refuses a request whose answer would be too long. The answer itself was not made.</summary>
    public static CallFailure Refuse(EnsembleConnection connection, IRequest request) =>
        Refuse(Measure(connection, request), LimitOf(connection, request));

    public static CallFailure Refuse(long bytes, int most) => new(
        string.Create(
            CultureInfo.InvariantCulture,
            $"the answer is {bytes:N0} bytes long and at most {most:N0} are allowed for one answer"),
        WasSent: true);

    private static long Measure(EnsembleConnection connection, IRequest request) => connection.State.Tree.Measure(
        connection.Caller, request is MultiReadRequest several ? several.Operations ?? [] : [request]);
}
