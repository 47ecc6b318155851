using Coordination.Ensemble.Requests;
using Coordination.Protocol;
using Coordination.Requests;

namespace Coordination.Transports.Tcp.Client;

/// <summary>
/// Writes requests of any size. One that is too long for a server may be too long for any buffer, and is refused all
/// the same.
/// </summary>
internal static class RequestWriter
{
    /// <summary>
    /// Returns the length of the frame, bytes; <see cref="int.MaxValue"/> if it is too long to be written.
    /// </summary>
    /// <exception cref="OutOfMemoryException">The heap has no room for a request within the limit.</exception>
    public static int Write<T>(
        JuteWriter writer, WireDialect dialect, in RequestHeader header, in T request, int mostBytes)
        where T : struct, IRequest
    {
        try
        {
            return RequestEncoder.Write(writer, dialect, header, request);
        }
        catch (Exception error) when (error is OverflowException
            || (error is OutOfMemoryException && RequestRules.SizeOf(request) > mostBytes))
        {
            return int.MaxValue;
        }
    }
}
