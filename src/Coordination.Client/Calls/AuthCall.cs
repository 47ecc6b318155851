using Coordination.Requests;
using Coordination.Sessions;
using Coordination.Work;

namespace Coordination.Calls;

/// <summary>Makes the call by which the application adds an identity.</summary>
internal static class AuthCall
{
    public static Call For(AuthCredentials auth, SessionDriver driver, Completion<bool> done) =>
        new ControlCall<AuthRequest>(
            new AuthRequest(auth.Scheme, auth.Credentials),
            outlivesConnection: true,
            answer =>
            {
                _ = answer.Code == ErrorCode.Ok
                    ? done.TrySetResult(true)
                    : done.TrySetException(CallEnds.Refused(answer, path: null));
                driver.AuthAnswered(auth, answer.Code, isNew: true);
            },
            end => done.TrySetException(CallEnds.Describe(end, mayHaveHappened: false, wasSent: false, path: null)));
}
