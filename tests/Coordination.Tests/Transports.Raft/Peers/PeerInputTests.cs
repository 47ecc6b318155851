using System.Collections.Concurrent;
using System.IO.Pipes;
using Coordination.Tests.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Peers;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Peers;

public sealed class PeerInputTests : IDisposable
{
    private readonly AnonymousPipeServerStream _peer = new(PipeDirection.Out);
    private readonly AnonymousPipeClientStream _stream;
    private readonly BlockingCollection<long> _heard = [];
    private readonly BlockingCollection<Exception> _ends = [];
    private readonly CountingScheduler _scheduler = new();

    public PeerInputTests() => _stream = new AnonymousPipeClientStream(PipeDirection.In, _peer.ClientSafePipeHandle);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _peer.Dispose();
        _stream.Dispose();
    }

    [Fact]
    public void A_disk_that_hangs_keeps_no_message_waiting_for_more_than_two_looks()
    {
        var hangs = new ManualResetEventSlim();
        var disk = new ManualResetEventSlim();
        var writer = new TestActor(isBrief: false, _ => { hangs.Set(); disk.Wait(Stop); }, mayBlock: false);
        PeerInput input = Start(() => writer.Post(0));
        Send(1);
        hangs.Wait(Stop);

        Send(2);
        input.Watch();
        int afterFirstLook = _scheduler.Posted;
        input.Watch();
        input.Watch();

        Assert.Equal((0, 1), (afterFirstLook, _scheduler.Posted));
        Assert.Equal([1, 2], [_heard.Take(Stop), _heard.Take(Stop)]);
        disk.Set();
        for (long next = 3; next < 500; next++)
            Send(next);
        Assert.Equal(Enumerable.Range(3, 497), Enumerable.Range(3, 497).Select(_ => (int)_heard.Take(Stop)));
    }

    [Fact]
    public void However_often_another_thread_takes_over_each_message_comes_once_and_in_order()
    {
        PeerInput? input = null;
        var looker = new TestActor(isBrief: true, _ => { input?.Watch(); input?.Watch(); }, mayBlock: false);
        input = Start(() => looker.Post(0));

        for (long next = 1; next <= 300; next++)
        {
            Send(next);
            Assert.Equal(next, _heard.Take(Stop));
        }

        _peer.Dispose();
        Assert.IsType<EndOfStreamException>(_ends.Take(Stop));
        Assert.NotEqual(0, _scheduler.Posted);
        Assert.Empty(_heard);
    }

    [Fact]
    public void What_came_before_a_damaged_message_is_processed()
    {
        var ran = new ManualResetEventSlim();
        var actor = new TestActor(isBrief: true, _ => ran.Set(), mayBlock: false);
        byte[] damaged = Frame(2);
        damaged[^1] ^= 1;
        _peer.Write([.. Frame(1), .. damaged]);

        Start(() => actor.Post(0));

        Assert.Equal("a message does not match its checksum", _ends.Take(Stop).Message);
        Assert.Equal([1], _heard);
        ran.Wait(Stop);
    }

    private static byte[] Frame(long number)
    {
        var message = new PeerMessage.Pong(1, number, 0);
        byte[] frame = new byte[PeerFrame.HeaderBytes + PeerCodec.MostBytesOf(message)];
        return frame[..PeerFrame.Write(message, frame)];
    }

    private void Send(long number) => _peer.Write(Frame(number));

    private PeerInput Start(Action onMessage)
    {
        var input = new PeerInput(new PeerReader(_stream), Hand, _ends.Add, _scheduler);
        WorkScheduler.ThreadPool.PostApart(input);
        return input;

        void Hand(PeerMessage message)
        {
            _heard.Add(((PeerMessage.Pong)message).SentAt);
            onMessage();
        }
    }

    private sealed class CountingScheduler : IWorkScheduler
    {
        private int _posted;

        public int Posted => Volatile.Read(ref _posted);

        public void Post(IThreadPoolWorkItem item)
        {
            Interlocked.Increment(ref _posted);
            WorkScheduler.ThreadPool.PostApart(item);
        }
    }
}
