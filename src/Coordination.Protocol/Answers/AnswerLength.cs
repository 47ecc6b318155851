using Coordination.Requests;

namespace Coordination.Protocol;

/// <summary>The length of answers that are written piece by piece, for a buffer that grows in one step.</summary>
internal static class AnswerLength
{
    // With these, data whose length is a power of two gets the next size of buffer at once.
    private const int LengthAndStatBytes = 72;

    /// <summary>The bytes of the data with its stat, or of the names. The whole answer is never shorter.</summary>
    public static long AtLeast(Response? body) => body switch
    {
        GetDataResponse read => LengthAndStatBytes + read.Data.Length,
        GetChildrenResponse list => list.Children.Sum(static name => (long)sizeof(int) + name.Length),
        GetEphemeralsResponse own => own.Ephemerals.Sum(static path => (long)sizeof(int) + path.Value.Length),
        MultiResponse several => several.Results.Sum(static result => AtLeast(result.Body)),
        _ => 0,
    };
}
