namespace Coordination.Recipes.Containers.Diagnostics;

/// <summary>The event ids of this package: 10000 to 10999. Those from 10500 belong to the runner.</summary>
internal static class EventIds
{
    public const int EngineFollowed = 10000;
    public const int EngineLost = 10001;
    public const int EngineForgotten = 10002;
    public const int ListRefused = 10003;
    public const int InspectionFailed = 10004;
    public const int OutOfMemory = 10005;
    public const int ContainerFlaps = 10006;
    public const int LabelUnusable = 10007;
    public const int HostTaken = 10100;
    public const int HostRefused = 10101;
    public const int RegistrarEnded = 10102;
    public const int RecordRefused = 10200;
    public const int RecordWritten = 10201;
    public const int RecordRemoved = 10202;
    public const int RunnerFollowing = 10500;
    public const int RunnerEngineLost = 10501;
    public const int RunnerReplaced = 10502;
    public const int RunnerEnded = 10503;
    public const int RunnerNotAsked = 10504;
    public const int RunnerHostUnknown = 10505;
    public const int RunnerRequestHidden = 10506;
    public const int StepBegun = 10600;
    public const int StepFailed = 10601;
    public const int RunFailed = 10602;
    public const int RunNotSeen = 10603;
    public const int ClaimNotRead = 10604;
    public const int RunStaysUnseen = 10605;
}
