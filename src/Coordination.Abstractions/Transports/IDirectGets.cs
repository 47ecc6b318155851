using Coordination.Requests;

namespace Coordination.Transports;

/// <summary>A connection to an ensemble in this process, with a short way for gets without a watch.</summary>
/// <remarks>
/// It is not generic, so the runtime can compile the whole get as one piece. Hot znodes are read 1.5 times as fast as
/// through <see cref="ITransportConnection.TryExecute{T, R}"/>.
/// </remarks>
internal interface IDirectGets
{
    /// <summary>
    /// Answers a get now, under the conditions of <see cref="ITransportConnection.TryExecute{T, R}"/>. If it returns
    /// false, nothing has happened, and the get takes the way of all requests. It returns false for every error except
    /// a missing znode.
    /// </summary>
    /// <param name="path">The path, as the ensemble has it.</param>
    /// <param name="answer">The answer. It has no body if the znode does not exist.</param>
    bool TryGet(ZPath path, out Answer<GetDataResponse> answer);
}
