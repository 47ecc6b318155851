using Coordination.Testing;

namespace Coordination.Tests.Testing;

public sealed class CounterModelTests
{
    private readonly History _history = new(TimeProvider.System);

    [Theory]
    [InlineData(2L), InlineData(2), InlineData(2U), InlineData(2UL), InlineData((byte)2), InlineData(2.0)]
    public void An_answer_counts_whatever_type_of_number_it_has(object two)
    {
        Add(2).Answer(two);
        Check();

        Add(2).Answer(two);

        Assert.Contains("not linearizable", Assert.Throws<CheckFailedException>(Check).Message);
    }

    [Fact]
    public void An_answer_that_is_no_number_is_named()
    {
        Add(1).Answer(true);

        Assert.Contains("System.Boolean", Assert.Throws<CheckFailedException>(Check).Message);
    }

    [Fact]
    public void An_addition_without_a_value_in_its_answer_counts()
    {
        Add(1).Answer(null);
        Read().Answer(1L);

        Check();
    }

    [Fact]
    public void A_refused_addition_changes_nothing()
    {
        Add(1).Refuse(ErrorCode.BadVersion);
        Read().Answer(0L);
        Check();

        Read().Answer(1L);

        Assert.Throws<CheckFailedException>(Check);
    }

    private HistoryOperation Add(long delta) => _history.Invoke("a", "n", new CounterModel.Add(delta));

    private HistoryOperation Read() => _history.Invoke("a", "n", new CounterModel.Read());

    private void Check() => new HistoryChecks(_history).Linearizable(Models.Counter);
}
