using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Coordination.Testing;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Tcp.Tls;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Peers;

public sealed class CertificateWatchTests
{
    [Theory]
    [InlineData(5, 100, 100, "its certificate is valid only until")]
    [InlineData(100, 5, 100, "the authority CN=Test in its chain is valid only until")]
    [InlineData(100, 100, 5, "its newest authority is valid only until")]
    public Task One_warning_comes_in_the_last_tenth_of_the_time(
        int ownHours, int betweenHours, int authorityHours, string fault) =>
        Simulation.RunAsync(1, async simulation =>
    {
        TimeProvider time = simulation.TimeProvider;
        using X509Certificate2 own = Make(time.GetUtcNow(), ownHours);
        using X509Certificate2 authority = Make(time.GetUtcNow(), authorityHours);
        using X509Certificate2 former = Make(time.GetUtcNow(), 1);
        using X509Certificate2 between = Make(time.GetUtcNow(), betweenHours);
        CertificateChains.Add(own, [between]);
        var tls = new PeerTlsOptions { Certificate = () => own, Authorities = () => [former, authority] };
        var log = new RecordingLogger();
        using var watch = new CertificateWatch(1, tls, time, log);

        await time.DelayAsync(TimeSpan.FromHours(4.4));
        Assert.Empty(log.Lines);
        await time.DelayAsync(TimeSpan.FromHours(1));

        Assert.Contains(fault, Assert.Single(log.Lines).Text, StringComparison.Ordinal);
    });

    [Fact]
    public Task The_warning_of_a_trusted_issuer_does_not_hide_that_of_the_certificate() =>
        Simulation.RunAsync(1, async simulation =>
    {
        TimeProvider time = simulation.TimeProvider;
        using X509Certificate2 own = Make(time.GetUtcNow(), 5);
        using X509Certificate2 issuer = Make(time.GetUtcNow(), 2);
        using X509Certificate2 root = Make(time.GetUtcNow(), 100, "CN=Root");
        var tls = new PeerTlsOptions { Certificate = () => own, Authorities = () => [root, issuer] };
        var log = new RecordingLogger();
        using var watch = new CertificateWatch(1, tls, time, log);

        await time.DelayAsync(TimeSpan.FromHours(5));

        Assert.Collection(
            log.Lines,
            line => Assert.Contains("the authority CN=Test", line.Text, StringComparison.Ordinal),
            line => Assert.Contains("its certificate is valid", line.Text, StringComparison.Ordinal));
    });

    private static X509Certificate2 Make(DateTimeOffset now, int hours, string subject = "CN=Test")
    {
        using var key = ECDsa.Create();
        var request = new CertificateRequest(subject, key, HashAlgorithmName.SHA256);
        return request.CreateSelfSigned(now, now.AddHours(hours));
    }
}
