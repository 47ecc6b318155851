namespace Coordination.Testing;

/// <summary>Reads the message of an exception. The property is code of the test, and may throw.</summary>
internal static class ExceptionText
{
    public static string Of(Exception error)
    {
        try
        {
            return error.Message;
        }
        catch (Exception)
        {
            return "Its message cannot be read.";
        }
    }
}
