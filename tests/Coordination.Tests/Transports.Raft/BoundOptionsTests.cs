using Coordination.Transports.Raft;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

namespace Coordination.Tests.Transports.Raft;

/// <summary>The options of a replica, bound from a configuration.</summary>
public sealed class BoundOptionsTests
{
    [Fact]
    public void Members_have_an_id_and_an_address()
    {
        RaftReplicaOptions options = Bind("Peers:0:Id=1", "Peers:0:Address=a:7101", "Tick=00:00:00.020");

        options.Validate();

        Assert.Equal([new RaftPeer(1, "a:7101")], options.Peers);
        Assert.Equal(TimeSpan.FromMilliseconds(20), options.Tick);
    }

    /// <summary>The binder skips them silently. Each replica would be an ensemble of its own.</summary>
    [Theory]
    [InlineData("PeerSecret", "Peers:0=1=a:7101")]
    [InlineData("AllowUnauthenticatedPeers", "Peers:0=1=a:7101", "PeerSecret=", "AllowUnauthenticatedPeers=true")]
    [InlineData("PeerSecret", "Peers:0:Id=1", "Peers:0:Host=a:7101")]
    [InlineData("PeerSecret", "Members:0:Id=1", "Members:0:Address=a:7101")]
    public void Members_in_another_form_are_refused(string named, params string[] settings)
    {
        OptionsValidationException error = Assert.Throws<OptionsValidationException>(Bind(settings).Validate);

        Assert.StartsWith($"Peers is empty, although {named}", error.Message, StringComparison.Ordinal);
    }

    [Theory, InlineData("Peers:1:Id=2", "Peers:1:Adress=b:7101"), InlineData("Id=2")]
    public void With_the_option_of_the_manual_a_mistyped_key_is_an_error(params string[] settings)
    {
        IConfiguration configuration = Configure(["Peers:0:Id=1", "Peers:0:Address=a:7101", .. settings]);

        Assert.Throws<InvalidOperationException>(
            () => configuration.Bind(new RaftReplicaOptions(), binder => binder.ErrorOnUnknownConfiguration = true));
    }

    [Theory]
    [InlineData("is 9, which names no round.", "PeerRollout=9")]
    [InlineData("excludes AcceptedPeerSecret.", "PeerRollout=UseSecret", "AcceptedPeerSecret=old")]
    public void A_rollout_that_cannot_work_is_refused(string fault, params string[] settings)
    {
        RaftReplicaOptions options = Bind(["Peers:0:Id=1", "Peers:0:Address=a:7101", .. settings]);

        var refused = Assert.Throws<OptionsValidationException>(options.Validate);

        Assert.EndsWith(fault, refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void TLS_without_its_functions_is_refused()
    {
        RaftReplicaOptions options = Bind("Peers:0:Id=1", "Peers:0:Address=a:7101", "PeerTls:TargetHost=orders");

        OptionsValidationException error = Assert.Throws<OptionsValidationException>(options.Validate);

        Assert.StartsWith("PeerTls needs both Certificate and Authorities", error.Message, StringComparison.Ordinal);
    }

    private static RaftReplicaOptions Bind(params string[] settings)
    {
        var options = new RaftReplicaOptions();
        Configure(settings).Bind(options);
        return options;
    }

    private static IConfiguration Configure(string[] settings) =>
        new ConfigurationBuilder().AddCommandLine(["Directory=data", "PeerSecret=secret", .. settings]).Build();
}
