using Coordination.Requests;

namespace Coordination.Apache;

/// <summary>Reads from the answers to a session's writes whether the session stands, and which znodes it has.</summary>
internal static class CommittedWrites
{
    /// <summary>
    /// Whether a write with this answer was committed. A refusal is written to the log like any other write, and only
    /// after the leader has found that the session stands (<c>PrepRequestProcessor.pRequest2Txn</c>). But with
    /// <c>enableEagerACLCheck</c> a server checks the rights of single writes by itself
    /// (<c>ZooKeeperServer.authWriteRequest</c>).
    /// </summary>
    public static bool IsCommitted(OpCode write, ErrorCode code) =>
        code is ErrorCode.Ok or ErrorCode.NoNode or ErrorCode.NodeExists or ErrorCode.BadVersion or ErrorCode.NotEmpty
        || (code == ErrorCode.NoAuth && write == OpCode.Multi);

    /// <summary>Notes the ephemeral znodes that a write has created or deleted.</summary>
    /// <param name="prover">Keeps them.</param>
    /// <param name="request">The write.</param>
    /// <param name="body">The body of its answer, which has no error.</param>
    /// <param name="isForPlace">Whether a created znode is only a place in line, and no lease.</param>
    public static void Note<T>(SessionProver prover, in T request, Response? body, bool isForPlace)
        where T : IRequest
    {
        if (request is CreateRequest create)
        {
            if (create.Mode.IsEphemeral() && !isForPlace)
                prover.TryHold((body as CreateResponse)?.Path ?? create.Path);
        }
        else if (request is DeleteRequest delete)
        {
            prover.Release(delete.Path);
        }
        else if (request is MultiRequest multi && body is MultiResponse { Results: var results })
        {
            for (int i = 0; i < multi.Operations.Count; i++)
                Note(prover, multi.Operations[i], results[i].Body, isForPlace);
        }
    }

    /// <summary>
    /// Notes the ephemeral znodes that a write without an answer may have created. Its caller may find them later. The
    /// root stands for a sequential znode, whose name is unknown.
    /// </summary>
    public static void NoteDoubt<T>(SessionProver prover, in T request)
        where T : IRequest
    {
        if (request is CreateRequest create && create.Mode.IsEphemeral())
        {
            prover.MayHold(create.Mode.IsSequential() ? ZPath.Root : create.Path);
        }
        else if (request is MultiRequest multi)
        {
            foreach (IRequest operation in multi.Operations)
                NoteDoubt(prover, operation);
        }
    }
}
