namespace Coordination.Ensemble;

/// <summary>The ids of what this package logs: 2000 to 2999.</summary>
internal static class EventIds
{
    public const int EnsembleStarted = 2000;
    public const int EnsembleStopped = 2001;
    public const int EnsembleStoppedLate = 2002;
    public const int EnsembleFailed = 2003;
    public const int FewUndelivered = 2004;
    public const int SessionOpened = 2010;
    public const int SessionSilent = 2011;
    public const int ConnectionClosed = 2020;
    public const int SinkFailed = 2021;
    public const int TooMany = 2022;
    public const int Overloaded = 2023;
    public const int FullHeap = 2024;
    public const int Suspended = 2025;
    public const int Paused = 2030;
    public const int Reaped = 2040;
    public const int QuotaReached = 2041;
    public const int WorkFailed = 2050;
    public const int LinesLost = 2051;
    public const int ReconfigurationFailed = 2060;
}
