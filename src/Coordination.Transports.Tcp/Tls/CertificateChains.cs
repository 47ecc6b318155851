using System.Net.Security;
using System.Runtime.CompilerServices;
using System.Security.Cryptography.X509Certificates;

namespace Coordination.Transports.Tcp.Tls;

/// <summary>
/// Knows the authorities that stand behind a certificate in its PEM file: those between the certificate and its root.
/// The other end of a connection often knows the root only, and must be sent the others.
/// </summary>
internal static class CertificateChains
{
    private static readonly ConditionalWeakTable<X509Certificate2, X509Certificate2Collection> Known = [];

    /// <summary>Notes the authorities of a certificate, for as long as the certificate is in use.</summary>
    public static void Add(X509Certificate2 certificate, X509Certificate2Collection authorities)
    {
        if (authorities.Count > 0)
            Known.Add(certificate, authorities);
    }

    /// <summary>The authorities that came with a certificate; empty if there are none.</summary>
    public static X509Certificate2Collection AuthoritiesOf(X509Certificate2 certificate) =>
        Known.TryGetValue(certificate, out X509Certificate2Collection? authorities) ? authorities : [];

    /// <summary>
    /// The certificate together with its authorities; null if its issuer is unknown. .NET then searches for the issuer
    /// in each handshake, also at a URL in the certificate. If that is silent, it waits for 15 s.
    /// </summary>
    /// <param name="certificate">The certificate of this end.</param>
    /// <param name="trust">The authorities that this end trusts; null for the system's.</param>
    public static SslStreamCertificateContext? Find(X509Certificate2 certificate, X509ChainPolicy? trust)
    {
        X509Certificate2Collection authorities = AuthoritiesOf(certificate);

        // For a certificate without its key, .NET must search the stores of the system.
        if (authorities.Count == 0 && certificate.HasPrivateKey
            && trust?.CustomTrustStore.Any(one => one.Subject == certificate.Issuer) == true)
            authorities = trust.CustomTrustStore;
        return authorities.Count == 0
            ? null : SslStreamCertificateContext.Create(certificate, authorities, offline: true);
    }
}
