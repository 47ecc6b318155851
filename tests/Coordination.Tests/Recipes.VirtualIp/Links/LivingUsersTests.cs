using Coordination.Recipes.VirtualIp.Links;

namespace Coordination.Tests.Recipes.VirtualIp.Links;

/// <summary>Questions to the kernel of this machine, which anyone may ask.</summary>
public sealed class LivingUsersTests
{
    private readonly string _thing = $"{Guid.NewGuid()}";

    [Fact]
    public void A_thing_is_used_until_the_last_user_leaves_it()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        using var first = new LivingUsers();
        using var second = new LivingUsers();
        Assert.False(first.HasAny(_thing));

        first.Join(_thing);
        first.Join(_thing);
        second.Join(_thing);
        Assert.True(second.HasAny(_thing));
        Assert.False(second.HasAny(_thing + "0"));

        first.Leave(_thing);
        Assert.True(first.HasAny(_thing));
        second.Leave(_thing);
        Assert.False(first.HasAny(_thing));
    }

    [Fact]
    public void What_a_user_that_has_ended_used_is_free()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        using var other = new LivingUsers();

        using (var ended = new LivingUsers())
        {
            ended.Join(_thing);
            Assert.True(other.HasAny(_thing));
        }

        Assert.False(other.HasAny(_thing));
    }
}
