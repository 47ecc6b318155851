namespace Coordination.Recipes.Internal;

/// <summary>
/// A refusal after a write that may have taken effect. Its own type would tell the caller that nothing has happened.
/// </summary>
internal static class LateRefusal
{
    public static OutcomeUnknownException Of(RequestRejectedException refused) =>
        new(refused.Code, refused.Path, refused);

    /// <summary>Awaits a step that follows a write. Its refusal becomes an unknown outcome.</summary>
    public static async ValueTask<T> GuardAsync<T>(ValueTask<T> step)
    {
        try
        {
            return await step.ConfigureAwait(false);
        }
        catch (RequestRejectedException late)
        {
            throw Of(late);
        }
    }
}
