using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Coordination.Tests.Transports.Tcp.Tls;

/// <summary>Issues certificates that nobody outside of a test trusts.</summary>
internal sealed class TestAuthority : IDisposable
{
    private readonly X509Certificate2 _own;

    /// <param name="above">The authority that vouches for this one; null if it vouches for itself.</param>
    public TestAuthority(TestAuthority? above = null)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        string name = above is null ? "CN=Test authority" : "CN=Test authority below";
        var request = new CertificateRequest(name, key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        if (above is null)
        {
            _own = request.CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(200));
            return;
        }

        byte[] serial = RandomNumberGenerator.GetBytes(8);
        using X509Certificate2 issued =
            request.Create(above._own, above._own.NotBefore, above._own.NotAfter, serial);
        _own = issued.CopyWithPrivateKey(key);
    }

    public X509Certificate2Collection Authorities => [_own];

    /// <summary>The URL of its own certificate, which it writes into those that it issues; null for none.</summary>
    public string? Url { get; init; }

    /// <summary>A name that the certificates have beside their addresses; null for none.</summary>
    public string? HostName { get; init; }

    public X509Certificate2 Issue(string subject, params IPAddress[] addresses)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest(subject, key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        foreach (IPAddress address in addresses)
            names.AddIpAddress(address);
        if (HostName is not null)
            names.AddDnsName(HostName);
        request.CertificateExtensions.Add(names.Build());
        if (Url is not null)
            request.CertificateExtensions.Add(new X509AuthorityInformationAccessExtension(ocspUris: null, [Url]));
        byte[] serial = RandomNumberGenerator.GetBytes(8);
        using X509Certificate2 issued = request.Create(_own, _own.NotBefore, _own.NotAfter, serial);
        using X509Certificate2 whole = issued.CopyWithPrivateKey(key);
        return X509CertificateLoader.LoadPkcs12(whole.Export(X509ContentType.Pkcs12), null,
            X509KeyStorageFlags.Exportable);
    }

    public void Dispose() => _own.Dispose();
}
