using Coordination.Ensemble.Internal;

namespace Coordination.Tests.Ensemble.Internal;

public sealed class FreshPagesTests
{
    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 1)]
    [InlineData(4_095, 300_000)]
    [InlineData(0, 1 << 20)]
    public void Asking_for_pages_changes_no_byte(int start, int length)
    {
        byte[] bytes = new byte[1 << 20];
        new Random(1).NextBytes(bytes);
        byte[] before = [.. bytes];

        FreshPages.Ask(bytes.AsSpan(start, length));

        Assert.True(before.AsSpan().SequenceEqual(bytes));
    }
}
