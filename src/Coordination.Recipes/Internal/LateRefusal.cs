namespace Coordination.Recipes.Internal;

/// <summary>
/// A refusal after a write that may have taken effect. Its own type would tell the caller that nothing has happened.
/// </summary>
internal static class LateRefusal
{
    public static OutcomeUnknownException Of(RequestRejectedException refused) =>
        new(refused.Code, refused.Path, refused);
}
