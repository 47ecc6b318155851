using Coordination.Vrrp;

namespace Coordination.Tests.Vrrp;

/// <summary>Packets that nobody honest sends: none throws, and none costs more memory than its length allows.</summary>
public sealed class HostileAdvertisementTests
{
    private const int Cases = 100_000;
    private const int AllocationPerByte = 16;
    private const int AllocationBase = 4096;

    [Theory]
    [InlineData("random", 1)]
    [InlineData("headed", 2)]
    [InlineData("mutated", 3)]
    [InlineData("truncated", 4)]
    [InlineData("correct checksum", 5)]
    public void Hostile_packets_are_refused_or_handled(string kind, int seed)
    {
        var random = new Random(seed);
        int refused = 0, cases = TestScale.Cases(Cases, quick: Cases / 4) / 5;
        var router = new VrrpRouter(RouterUnderTest.Settings);
        router.Handle(VrrpEvent.Startup.Instance, TimeSpan.Zero);
        for (int i = 0; i < cases; i++)
        {
            GoldenAdvertisement golden = GoldenAdvertisement.All[random.Next(GoldenAdvertisement.All.Count)];
            byte[] message = Make(kind, golden, random);
            bool isRead = false;
            VrrpAdvertisement? heard = null;
            VrrpRefusal refusal = default;
            long most = AllocationBase + (AllocationPerByte * message.Length);
            long allocated = Allocations.Least(
                () => isRead = VrrpCodec.TryRead(
                    message, golden.Config.Source, golden.Destination, golden.Ttl, out heard, out refusal),
                most);

            Assert.True(
                allocated <= most,
                $"{kind}, seed {seed}, case {i}: {allocated} bytes for {Convert.ToHexString(message)}");
            Assert.Equal(isRead, refusal == VrrpRefusal.None);
            refused += isRead ? 0 : 1;
            var now = TimeSpan.FromMilliseconds(i);
            if (heard is not null)
                router.Handle(new VrrpEvent.Received(heard), now);
            router.Handle(VrrpEvent.Elapsed.Instance, now);
        }

        Assert.InRange(refused, kind == "correct checksum" ? 1 : cases / 2, cases);
    }

    private static byte[] Make(string kind, GoldenAdvertisement golden, Random random)
    {
        byte[] message = [.. golden.Message];
        switch (kind)
        {
            case "random":
                message = new byte[random.Next(0, 200)];
                random.NextBytes(message);
                return message;
            case "headed":
                random.NextBytes(message.AsSpan(3));
                return message;
            case "mutated":
                for (int n = random.Next(1, 6); n > 0; n--)
                    message[random.Next(message.Length)] = (byte)random.Next(256);
                return message;
            case "truncated":
                return message[..random.Next(message.Length)];
            default:
                message[random.Next(6)] = (byte)random.Next(256);
                VrrpChecksum.Write(message, VrrpChecksumRule.PseudoHeader, golden.Config.Source, golden.Destination);
                return message;
        }
    }
}
