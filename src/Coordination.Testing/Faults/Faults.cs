using Coordination.Work;

namespace Coordination.Testing;

/// <summary>
/// The kinds of faults in a run, and their rates. Start from <see cref="None"/>, <see cref="Default"/> or
/// <see cref="Harsh"/>, and change what your test needs.
/// </summary>
/// <remarks>
/// Probabilities are from 0 to 1. Frequencies are per minute of virtual time and per process. With
/// <see cref="IsSwarm"/> each seed draws its own mix: some kinds are off, and the others are more or less frequent. So
/// rare combinations occur in some of the seeds.
/// </remarks>
public sealed class Faults
{
    /// <summary>No faults. Messages still take time, and no call completes synchronously.</summary>
    public static Faults None => new();

    /// <summary>The faults of a bad day in a data centre.</summary>
    public static Faults Default => new()
    {
        IsSwarm = true,
        RefuseConnection = 0.05,
        LoseRequest = 0.005,
        LoseAnswer = 0.005,
        Disconnect = 0.005,
        Silence = 0.2,
        SlowMessage = 0.02,
        LateRequests = 0.1,
        AnswerAtOnce = 0.2,
        PausesPerMinute = 1,
        PartitionsPerMinute = 1,
        ExpiriesPerMinute = 0.3,
        CrashesPerMinute = 0.5,
        StrikeAtAnswer = 0.02,
    };

    /// <summary>Far more faults than in production. Most of the run is recovery.</summary>
    public static Faults Harsh => new()
    {
        IsSwarm = true,
        RefuseConnection = 0.2,
        LoseRequest = 0.03,
        LoseAnswer = 0.03,
        Disconnect = 0.03,
        Silence = 0.4,
        SlowMessage = 0.1,
        LateRequests = 0.3,
        AnswerAtOnce = 0.3,
        PausesPerMinute = 6,
        PartitionsPerMinute = 6,
        ExpiriesPerMinute = 2,
        CrashesPerMinute = 2,
        StrikeAtAnswer = 0.02,
    };

    /// <summary>Whether each seed draws its own mix of these faults.</summary>
    public bool IsSwarm { get; set; }

    /// <summary>The probability that a connection attempt fails. Default: 0.</summary>
    public double RefuseConnection { get; set; }

    /// <summary>
    /// The probability that a request is lost. Then nothing sent later on that connection arrives, and the connection
    /// ends sooner or later. Default: 0.
    /// </summary>
    public double LoseRequest { get; set; }

    /// <summary>
    /// The probability that an answer or an event is lost; the request was carried out. Then nothing later arrives on
    /// that connection, and the connection ends. Default: 0.
    /// </summary>
    public double LoseAnswer { get; set; }

    /// <summary>The probability, at each message, that the connection breaks at once. Default: 0.</summary>
    public double Disconnect { get; set; }

    /// <summary>
    /// The number of messages, in both directions together, after which every connection breaks. Default: null, no
    /// limit.
    /// </summary>
    public int? DisconnectAtStep { get; set; }

    /// <summary>
    /// The probability that a broken connection is reported to neither end, so that each must notice the silence.
    /// Default: 0.
    /// </summary>
    public double Silence { get; set; }

    /// <summary>The shortest time that a message takes. Default: 0.1 ms.</summary>
    public TimeSpan MinLatency { get; set; } = TimeSpan.FromMilliseconds(0.1);

    /// <summary>The longest time that a message takes, unless it is slow. Default: 2 ms.</summary>
    public TimeSpan MaxLatency { get; set; } = TimeSpan.FromMilliseconds(2);

    /// <summary>The probability that a message is slow. Later messages wait behind it. Default: 0.</summary>
    public double SlowMessage { get; set; }

    /// <summary>The longest time that a slow message takes. Default: 3 s.</summary>
    public TimeSpan MaxSlowLatency { get; set; } = TimeSpan.FromSeconds(3);

    /// <summary>
    /// The probability that requests still under way arrive late after their connection has ended. By then the client
    /// may have reconnected, sent the same request again, or lost its session. On one connection no message arrives
    /// twice, as in TCP; this fault is how duplicates happen. Default: 0.
    /// </summary>
    public double LateRequests { get; set; }

    /// <summary>The greatest delay of such late requests. Default: 10 s.</summary>
    public TimeSpan MaxLateness { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The probability that a call completes synchronously, if the transport can do that. Default: 0, every call
    /// suspends its caller.
    /// </summary>
    public double AnswerAtOnce { get; set; }

    /// <summary>
    /// The probability that the ensemble refuses a read or a watch because it is too busy
    /// (<see cref="ErrorCode.ThrottledOp"/>). Default: 0.
    /// </summary>
    public double Throttle { get; set; }

    /// <summary>
    /// The probability, at each answer to a client, that its process is paused or cut off before its code continues. So
    /// faults strike code at work, even if the work takes no virtual time. Half of them last longer than the session.
    /// Pauses strike only if <see cref="PausesPerMinute"/> is above zero, and partitions only if
    /// <see cref="PartitionsPerMinute"/> is. Default: 0.
    /// </summary>
    public double StrikeAtAnswer { get; set; }

    /// <summary>
    /// The probability, at each call of <see cref="SimulatedProcess.Client"/>, that the code before it takes long: it
    /// computes, or blocks its thread. All other code of the process goes on. Do not make calls inside a <c>lock</c>
    /// then: see <see cref="SimulatedProcess.Work"/>. Default: 0.
    /// </summary>
    public double SlowCode { get; set; }

    /// <summary>The longest time that such code takes. Default: 10 s.</summary>
    public TimeSpan MaxSlowCode { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Crashes per minute and replica of a <see cref="Simulation.Cluster(Faults)"/>. A crash kills the process, cuts
    /// the machine's power so that unsynced data is lost, or breaks or fills the disk. The replica restarts within
    /// seconds. An ensemble in memory never crashes, as it would forget everything. Default: 0.
    /// </summary>
    public double CrashesPerMinute { get; set; }

    /// <summary>Pauses per minute and process. Default: 0.</summary>
    public double PausesPerMinute { get; set; }

    /// <summary>The longest pause. Default: 30 s.</summary>
    public TimeSpan MaxPause { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Partitions per minute and process. A partition cuts the process off from its ensemble, in one direction or both.
    /// None begins while the process is cut off. Default: 0.
    /// </summary>
    public double PartitionsPerMinute { get; set; }

    /// <summary>The longest partition. Default: 30 s.</summary>
    public TimeSpan MaxPartition { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Expired sessions per minute and process. The process is cut off until its session has expired. Default: 0.
    /// </summary>
    public double ExpiriesPerMinute { get; set; }

    /// <summary>
    /// Jumps of the wall clock per minute and process, forward or back. Default: 0, as histories with steady times are
    /// easier to read.
    /// </summary>
    public double ClockJumpsPerMinute { get; set; }

    /// <summary>The greatest jump of a wall clock. Default: 1 h.</summary>
    public TimeSpan MaxClockJump { get; set; } = TimeSpan.FromHours(1);

    /// <summary>
    /// The faults of the ensemble's log, which then commits later. Null, the default: it commits at once.
    /// </summary>
    internal LogFaults? Log { get; set; }

    /// <summary>
    /// Replacements per minute of a member of a cluster of three or more. The new member has an empty disk; in half of
    /// the cases the old disk was damaged. Only one member is replaced at a time, as a majority must remember its
    /// promises.
    /// </summary>
    internal double ReplacementsPerMinute { get; set; }

    /// <summary>
    /// The probability that a connection in a simulation is a <see cref="PlainConnection"/>. A swarm does not vary it.
    /// </summary>
    internal double PlainHandshake { get; set; }

    /// <summary>
    /// The longest time that a replica takes to apply one command. Each process draws its own. Its other parts go on
    /// meanwhile, so it can work steadily and still be seconds behind.
    /// </summary>
    internal TimeSpan SlowestApplying { get; set; }

    /// <summary>See <see cref="SimulatedNetwork.StrayChance"/>. A swarm does not vary it.</summary>
    internal double StrayMessage { get; set; }

    /// <summary>Whether replicas let short writes wait and overtake each other, as they do with large ones.</summary>
    internal bool ShrinksWindows { get; set; }

    /// <summary>Whether replicas limit the entries in their memory, as they do with a small heap.</summary>
    internal bool TrimsLogs { get; set; }

    /// <summary>
    /// How often each replica begins to lack room, file handles or memory for snapshots. A swarm does not vary it.
    /// </summary>
    internal double ShortagesPerMinute { get; set; }

    /// <summary>Whether the damage before a replacement is a sector in the wrong place, not a flipped bit.</summary>
    internal bool MisdirectsWrites { get; set; }

    /// <summary>Draws the mix of one seed. Without <see cref="IsSwarm"/> the mix is a copy of these faults.</summary>
    public Faults DrawMix(SeededRandom random)
    {
        ArgumentNullException.ThrowIfNull(random);
        var mix = (Faults)MemberwiseClone();
        if (!IsSwarm)
            return mix;

        mix.IsSwarm = false;
        mix.RefuseConnection = Vary(RefuseConnection, 1);
        mix.LoseRequest = Vary(LoseRequest, 1);
        mix.LoseAnswer = Vary(LoseAnswer, 1);
        mix.Disconnect = Vary(Disconnect, 1);
        mix.Silence = Vary(Silence, 1);
        mix.SlowMessage = Vary(SlowMessage, 1);
        mix.AnswerAtOnce = Vary(AnswerAtOnce, 1);
        mix.PausesPerMinute = Vary(PausesPerMinute, double.MaxValue);
        mix.PartitionsPerMinute = Vary(PartitionsPerMinute, double.MaxValue);
        mix.ExpiriesPerMinute = Vary(ExpiriesPerMinute, double.MaxValue);
        mix.ClockJumpsPerMinute = Vary(ClockJumpsPerMinute, double.MaxValue);
        mix.LateRequests = Vary(LateRequests, 1);
        if (Throttle > 0)
            mix.Throttle = Vary(Throttle, 1);
        if (SlowCode > 0)
            mix.SlowCode = Vary(SlowCode, 1);
        random = random.Fork("crashes"); // Only clusters use these. All other draws stay as they are.
        mix.CrashesPerMinute = Vary(CrashesPerMinute, double.MaxValue);
        mix.ReplacementsPerMinute = Vary(ReplacementsPerMinute, double.MaxValue);
        return mix;

        double Vary(double value, double most)
        {
            const double OffChance = 0.4;
            double factor = random.Chance(OffChance) ? 0 : 2 * random.NextDouble();
            return Math.Min(value * factor, most);
        }
    }

    internal void Validate()
    {
        CheckProbability(RefuseConnection, nameof(RefuseConnection));
        CheckProbability(LoseRequest, nameof(LoseRequest));
        CheckProbability(LoseAnswer, nameof(LoseAnswer));
        CheckProbability(Disconnect, nameof(Disconnect));
        CheckProbability(Silence, nameof(Silence));
        CheckProbability(SlowMessage, nameof(SlowMessage));
        CheckProbability(LateRequests, nameof(LateRequests));
        CheckProbability(AnswerAtOnce, nameof(AnswerAtOnce));
        CheckProbability(Throttle, nameof(Throttle));
        CheckProbability(StrikeAtAnswer, nameof(StrikeAtAnswer));
        CheckProbability(SlowCode, nameof(SlowCode));
        CheckProbability(PlainHandshake, nameof(PlainHandshake));
        ArgumentOutOfRangeException.ThrowIfNegative(CrashesPerMinute);
        ArgumentOutOfRangeException.ThrowIfNegative(PausesPerMinute);
        ArgumentOutOfRangeException.ThrowIfNegative(PartitionsPerMinute);
        ArgumentOutOfRangeException.ThrowIfNegative(ExpiriesPerMinute);
        ArgumentOutOfRangeException.ThrowIfNegative(ClockJumpsPerMinute);
        ArgumentOutOfRangeException.ThrowIfLessThan(MinLatency, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(MaxLatency, MinLatency);
        ArgumentOutOfRangeException.ThrowIfLessThan(MaxSlowLatency, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(MaxLateness, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(MaxSlowCode, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(DisconnectAtStep ?? 1, 1);
        if (PausesPerMinute > 0)
            ArgumentOutOfRangeException.ThrowIfLessThan(MaxPause.Finite(), TimeSpan.Zero, nameof(MaxPause));
    }

    private static void CheckProbability(double value, string name)
    {
        if (value is not (>= 0 and <= 1))
            throw new ArgumentOutOfRangeException(name, value, $"{name} is a probability: from 0 to 1.");
    }
}
