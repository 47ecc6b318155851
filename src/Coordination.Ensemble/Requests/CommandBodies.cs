using System.Runtime.CompilerServices;
using Coordination.Requests;
using Coordination.Tree.Commands;

namespace Coordination.Ensemble.Requests;

/// <summary>
/// The requests of commands, as objects. Above an <see cref="IForgetfulLog"/> the same object carries all requests of a
/// frequent type, one after the other. Any other log gets a new object each time. Guarded by the ensemble's exclusion.
/// </summary>
internal sealed class CommandBodies(ICommandLog log)
{
    private readonly IRequest _set = default(SetDataRequest);
    private readonly IRequest _create = default(CreateRequest);
    private readonly IRequest _delete = default(DeleteRequest);
    private readonly bool _areKept = log is not IForgetfulLog;

    /// <summary>The object for sets that are taken from received bytes.</summary>
    public ReusedSet ReceivedSet { get; } = new();

    /// <summary>Returns the object for a request. It is valid until <see cref="Release{T}"/>.</summary>
    public IRequest Take<T>(in T request)
        where T : struct, IRequest
    {
        if (Find<T>() is not { } reused)
            return request;
        Unsafe.Unbox<T>(reused) = request;
        return reused;
    }

    /// <summary>The command is done. Nothing refers to its path and data any more.</summary>
    public void Release<T>()
        where T : struct, IRequest
    {
        if (Find<T>() is { } reused)
            Unsafe.Unbox<T>(reused) = default;
    }

    private IRequest? Find<T>()
    {
        if (_areKept)
            return null;
        if (typeof(T) == typeof(SetDataRequest))
            return _set;
        if (typeof(T) == typeof(CreateRequest))
            return _create;
        return typeof(T) == typeof(DeleteRequest) ? _delete : null;
    }
}
