using Coordination.Raft.Members;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;

namespace Coordination.Testing;

/// <summary>
/// Connects replicas on virtual time, each pair by one link per direction. Messages are delayed but stay in order. A
/// link that breaks loses all messages under way. For exceptions, see <see cref="StrayChance"/>.
/// </summary>
internal sealed class SimulatedNetwork(Simulation simulation)
{
    private readonly SeededRandom _random = simulation.Random.Fork("network");
    private readonly List<Station> _stations = [];
    private readonly HashSet<(byte From, byte To)> _cuts = [];

    /// <summary>The probability, at each message, that a link breaks.</summary>
    public double BreakChance { get; set; }

    /// <summary>
    /// The probability that a copy of a message arrives out of order, up to five seconds later. It also arrives if the
    /// link has broken or the sender has ended, unless that sender had no cluster yet.
    /// </summary>
    public double StrayChance { get; set; }

    /// <summary>Draws the latency of a message.</summary>
    public Func<SeededRandom, TimeSpan> Latency { get; set; } =
        static random => random.NextTime(TimeSpan.Zero, TimeSpan.FromMilliseconds(3));

    /// <summary>The bytes that each link carries in a second; 0 for no limit.</summary>
    public double BytesPerSecond { get; set; }

    /// <summary>Returns whether a single message to a replica is lost.</summary>
    public Func<byte, PeerMessage, bool> Loses { get; set; } = static (_, _) => false;

    /// <summary>Returns what a replica gets in place of a message.</summary>
    public Func<byte, PeerMessage, PeerMessage> Changes { get; set; } = static (_, message) => message;

    /// <summary>Called with the sender, the receiver and the content of each message, even if it is lost.</summary>
    public Action<byte, byte, PeerMessage>? Sent { get; set; }

    /// <summary>Connects a replica. It replaces the one that had its number.</summary>
    /// <param name="id">The number.</param>
    /// <param name="time">The clock of its process; null for the test's.</param>
    public IPeers Connect(byte id, SimulatedTimeProvider? time = null)
    {
        _stations.RemoveAll(station => station.Id == id);
        return Join(id, time);
    }

    /// <summary>Connects a replica beside the one that has its number.</summary>
    public IPeers Join(byte id, SimulatedTimeProvider? time = null)
    {
        var station = new Station(this, id, time ?? simulation.TimeProvider);
        _stations.Add(station);
        return station;
    }

    /// <summary>Disconnects a replica whose process has ended. All others notice, even behind a cut link.</summary>
    public void Remove(byte id) => Remove(id, notices: static _ => true);

    /// <summary>
    /// Disconnects a replica that has crashed. The others notice only if its machine has the power to close the
    /// connections, and their link is not cut.
    /// </summary>
    public void Crash(byte id, bool losesPower) => Remove(id, other => !losesPower && !_cuts.Contains((id, other)));

    /// <summary>Cuts one direction.</summary>
    public void Cut(byte from, byte to) => _cuts.Add((from, to));

    /// <summary>Breaks a connection and loses the messages under way. The next message opens another one.</summary>
    public void Break(byte from, byte to)
    {
        foreach (Station station in _stations.Where(station => station.Id == from).ToArray())
            station.Break(to);
    }

    /// <summary>Lets the present connection lose all messages unnoticed, as a broken proxy does.</summary>
    public void Swallow(byte from, byte to) => _stations.Find(station => station.Id == from)?.Swallow(to);

    /// <summary>Loses the messages under way unnoticed, as a reset does. The next message opens a connection.</summary>
    public void Reset(byte from, byte to) => _stations.Find(station => station.Id == from)?.Drop(to);

    public void Heal() => _cuts.Clear();

    private TimeSpan Now => simulation.Elapsed;

    private void Remove(byte id, Func<byte, bool> notices)
    {
        _stations.RemoveAll(station => station.Id == id);
        foreach (Station station in _stations.Where(station => notices(station.Id)))
            station.Receiver?.OnUnreachable(id);
    }

    /// <summary>The replica itself. If the sender does not know it yet: the latest one with its number.</summary>
    private Station? Find(ReplicaIdentity replica) =>
        _stations.Find(station => station.Id == replica.ReplicaId && station.Receiver is not null
            && station.Identity().Incarnation == replica.Incarnation)
        ?? _stations.FindLast(station => station.Id == replica.ReplicaId);

    private bool IsOpen(Station from, Station to) =>
        _stations.Contains(from) && _stations.Contains(to) && !_cuts.Contains((from.Id, to.Id));

    /// <summary>A connection in one direction. Each of its runs delivers one message.</summary>
    private sealed class Link(SimulatedNetwork network, Station from, Station to) : IThreadPoolWorkItem
    {
        private readonly Queue<(ReplicaIdentity From, PeerMessage Message)> _underWay = [];
        private TimeSpan _lastSent;
        private TimeSpan _lastArrival;

        public bool IsBroken { get; set; }

        public void Send(PeerMessage message, TimeSpan now, TimeSpan latency)
        {
            _underWay.Enqueue((from.Identity(), message));
            _lastSent = now > _lastSent ? now : _lastSent;
            if (network.BytesPerSecond > 0)
                _lastSent += TimeSpan.FromSeconds(PeerCodec.MostBytesOf(message) / network.BytesPerSecond);
            _lastArrival = _lastSent + latency > _lastArrival ? _lastSent + latency : _lastArrival;
            to.Time.Post(this, _lastArrival - now);
        }

        public void Execute()
        {
            (ReplicaIdentity self, PeerMessage message) = _underWay.Dequeue();
            if (network._random.Chance(network.StrayChance))
                Stray(self, message);
            if (!IsBroken && network.IsOpen(from, to) && !network.Loses(to.Id, message))
                Hand(self, message);
        }

        private void Stray(ReplicaIdentity self, PeerMessage message)
        {
            TimeSpan most = TimeSpan.FromMilliseconds(network._random.Chance(0.5) ? 20 : 5_000);
            to.Time.Post(new ActionWorkItem(Arrive), network._random.NextTime(TimeSpan.Zero, most));

            void Arrive()
            {
                // Such a greeting could add a lost directory, which then only an operator can remove.
                bool isOfLost = !self.HasJoined && !network._stations.Contains(from);
                if (network._stations.Contains(to) && !isOfLost)
                    Hand(self, message);
            }
        }

        private void Hand(ReplicaIdentity self, PeerMessage message)
        {
            try
            {
                to.Receiver?.OnMessage(self, network.Changes(to.Id, message));
            }
            catch (ProcessStoppedException)
            {
                // The receiver was killed during a write that this message caused.
            }
        }
    }

    private sealed class Station(SimulatedNetwork network, byte id, SimulatedTimeProvider time) : IPeers
    {
        private readonly Dictionary<Station, Link> _links = [];
        private Membership? _members;

        public byte Id => id;

        public SimulatedTimeProvider Time => time;

        public Func<ReplicaIdentity> Identity { get; private set; } = () => default;

        public IPeerReceiver? Receiver { get; private set; }

        public void Start(IPeerReceiver receiver, Func<ReplicaIdentity> self) =>
            (Receiver, Identity) = (receiver, self);

        public void Connect(Membership members)
        {
            if (_members is null || members.Version >= _members.Version)
                _members = members;
        }

        public void ForgetMembers() => _members = null;

        public void Send(byte peer, PeerMessage message)
        {
            network.Sent?.Invoke(id, peer, message);
            Member member = default;
            _members?.TryFind(peer, out member);
            Answer(new ReplicaIdentity(peer, member.Incarnation, default), message);
        }

        public void Answer(ReplicaIdentity stranger, PeerMessage message)
        {
            if (network.Find(stranger) is not { } to)
                return;
            if (_links.ContainsKey(to) && network._random.Chance(network.BreakChance))
                Break(to.Id);

            if (!_links.TryGetValue(to, out Link? link))
            {
                _links.Add(to, link = new Link(network, this, to));
                Receiver?.OnConnected(to.Id);
            }

            link.Send(PeerCodec.Copy(message), network.Now, network.Latency(network._random));
        }

        public void Renew(byte peer) => Drop(peer).ForEach(ShowClose);

        public void Renew(ReplicaIdentity stranger)
        {
            if (network.Find(stranger) is not { } to || !_links.Remove(to, out Link? link))
                return;
            link.IsBroken = true;
            ShowClose(to);
        }

        /// <summary>Ends the connections to a replica, and returns their receivers.</summary>
        public List<Station> Drop(byte peer)
        {
            Swallow(peer);
            List<Station> receivers = [.. _links.Keys.Where(to => to.Id == peer)];
            receivers.ForEach(to => _links.Remove(to));
            return receivers;
        }

        public void Swallow(byte peer)
        {
            foreach ((_, Link link) in _links.Where(link => link.Key.Id == peer))
                link.IsBroken = true;
        }

        public void Break(byte peer) => Drop(peer).ForEach(_ => Receiver?.OnUnreachable(peer));

        public void Close()
        {
            if (!network._stations.Remove(this))
                return;
            foreach (Station station in network._stations.ToArray())
                ShowClose(station);
        }

        public ValueTask DisposeAsync()
        {
            Receiver = null;
            return default;
        }

        private void ShowClose(Station to)
        {
            if (!network._cuts.Contains((id, to.Id)))
                to.Time.Post(new ActionWorkItem(() => to.Receiver?.OnUnreachable(id)), TimeSpan.Zero);
        }
    }
}
