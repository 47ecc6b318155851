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
    [InlineData(100, 5, 100, "the authority CN=Between in its chain is valid only until")]
    [InlineData(100, 100, 5, "its newest authority is valid only until")]
    public Task One_warning_comes_in_the_last_tenth_of_the_time(
        int ownHours, int betweenHours, int rootHours, string fault) =>
        Simulation.RunAsync(1, async simulation =>
    {
        TimeProvider time = simulation.TimeProvider;
        using X509Certificate2 former = Make(time, "CN=Former", hours: 1);
        using X509Certificate2 root = Make(time, "CN=Root", hours: rootHours);
        using X509Certificate2 between = Make(time, "CN=Between", root, betweenHours);
        using X509Certificate2 own = Make(time, "CN=Member", between, ownHours);
        CertificateChains.Add(own, [between]);
        var tls = new PeerTlsOptions { Certificate = () => own, Authorities = () => [former, root] };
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
        using X509Certificate2 root = Make(time, "CN=Root");
        using X509Certificate2 issuer = Make(time, "CN=Between", root, hours: 2);
        using X509Certificate2 own = Make(time, "CN=Member", issuer, hours: 5);
        var tls = new PeerTlsOptions { Certificate = () => own, Authorities = () => [root, issuer] };
        var log = new RecordingLogger();
        using var watch = new CertificateWatch(1, tls, time, log);

        await time.DelayAsync(TimeSpan.FromHours(5));

        Assert.Collection(
            log.Lines,
            line => Assert.Contains("the authority CN=Between", line.Text, StringComparison.Ordinal),
            line => Assert.Contains("its certificate is valid", line.Text, StringComparison.Ordinal));
    });

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public Task A_root_that_ends_is_a_warning_until_it_is_renewed_with_its_key(bool isRenewed, bool warns) =>
        Simulation.RunAsync(1, async simulation =>
    {
        TimeProvider time = simulation.TimeProvider;
        using X509Certificate2 root = Make(time, "CN=Root", hours: 5), between = Make(time, "CN=Between", root);
        using X509Certificate2 own = Make(time, "CN=Member", between);
        using X509Certificate2 next = Make(time, "CN=Root", keyOf: isRenewed ? root : null);
        var tls = new PeerTlsOptions { Certificate = () => own, Authorities = () => [root, between, next] };
        var log = new RecordingLogger();
        using var watch = new CertificateWatch(1, tls, time, log);

        await time.DelayAsync(TimeSpan.FromHours(4.7));

        Assert.Equal(warns ? 1 : 0, log.Lines.Count);
        Assert.All(log.Lines, line => Assert.Contains("CN=Root in its chain", line.Text, StringComparison.Ordinal));
    });

    [Theory]
    [InlineData("CN=Root", "1.3.6.1.5.5.7.3.1", "its certificate is not valid for clients")]
    [InlineData("CN=Root", "1.3.6.1.5.5.7.3.2", "its certificate is not valid for servers")]
    [InlineData("CN=Between", null, "do not accept its certificate from CN=Between (PartialChain)")]
    [InlineData("CN=New root", null, "do not accept its certificate from CN=New root (PartialChain)")]
    public Task A_renewed_certificate_that_others_would_refuse_is_one_warning(
        string issuerName, string? usage, string fault) =>
        Simulation.RunAsync(1, async simulation =>
    {
        TimeProvider time = simulation.TimeProvider;
        using X509Certificate2 root = Make(time, "CN=Root"), newRoot = Make(time, "CN=New root");
        using X509Certificate2 between = Make(time, "CN=Between", root), first = Make(time, "CN=Member", root);
        X509Certificate2 issuer = new[] { root, newRoot, between }.Single(one => one.Subject == issuerName);
        using X509Certificate2 renewed = Make(time, "CN=Member", issuer, usage: usage);
        X509Certificate2 own = first;
        var tls = new PeerTlsOptions { Certificate = () => own, Authorities = () => [root] };
        var log = new RecordingLogger();
        using var watch = new CertificateWatch(1, tls, time, log);
        await time.DelayAsync(TimeSpan.FromMinutes(10));
        Assert.Empty(log.Lines);

        own = renewed;
        await time.DelayAsync(TimeSpan.FromMinutes(15));

        Assert.Contains(fault, Assert.Single(log.Lines).Text, StringComparison.Ordinal);
    });

    [Theory]
    [InlineData(true, "its authorities have no self-signed root")]
    [InlineData(false, "its authorities are empty")]
    public Task Authorities_without_a_root_are_a_warning_soon_after_the_start(bool hasIssuer, string fault) =>
        Simulation.RunAsync(1, async simulation =>
    {
        TimeProvider time = simulation.TimeProvider;
        using X509Certificate2 root = Make(time, "CN=Root"), issuer = Make(time, "CN=Between", root);
        using X509Certificate2 own = Make(time, "CN=Member", issuer);
        var tls = new PeerTlsOptions { Certificate = () => own, Authorities = () => hasIssuer ? [issuer] : [] };
        var log = new RecordingLogger();
        using var watch = new CertificateWatch(1, tls, time, log);

        await time.DelayAsync(TimeSpan.FromSeconds(11));

        Assert.Contains(fault, Assert.Single(log.Lines).Text, StringComparison.Ordinal);
    });

    /// <summary>Without an issuer it is self-signed. It may be valid for longer than its issuer.</summary>
    private static X509Certificate2 Make(
        TimeProvider time, string subject, X509Certificate2? issuer = null, int hours = 100, string? usage = null,
        X509Certificate2? keyOf = null)
    {
        using ECDsa key = keyOf?.GetECDsaPrivateKey() ?? ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using ECDsa? issuerKey = issuer?.GetECDsaPrivateKey();
        var request = new CertificateRequest(subject, key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(subject != "CN=Member", false, 0, true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, false));
        if (issuer is not null)
        {
            request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromCertificate(
                issuer, includeKeyIdentifier: true, includeIssuerAndSerial: false));
        }

        if (usage is not null)
            request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid(usage)], false));
        using X509Certificate2 issued = request.Create(
            issuer?.SubjectName ?? request.SubjectName,
            X509SignatureGenerator.CreateForECDsa(issuerKey ?? key),
            time.GetUtcNow(),
            time.GetUtcNow().AddHours(hours),
            RandomNumberGenerator.GetBytes(8));
        return issued.CopyWithPrivateKey(key);
    }
}
