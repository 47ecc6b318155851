using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Coordination.Transports.Tcp.Tls;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Checks a replica's certificate as another member with the same authorities would. It ignores the dates and the
/// host name.
/// </summary>
internal static class OwnChain
{
    // RFC 5280 §4.2.1.12
    private const string ForServers = "1.3.6.1.5.5.7.3.1";
    private const string ForClients = "1.3.6.1.5.5.7.3.2";

    /// <summary>Returns the reason why the chain would be refused; null if there is none. It may block.</summary>
    public static string? FindFault(X509Certificate2 own, X509Certificate2Collection trusted) =>
        FindFault(own, trusted, ForServers, "servers") ?? FindFault(own, trusted, ForClients, "clients");

    /// <summary>
    /// Returns the authorities on which a certificate depends. If one was renewed with the same key, the newest counts.
    /// </summary>
    public static X509Certificate2[] AuthoritiesOf(X509Certificate2 own, X509Certificate2Collection trusted)
    {
        using X509Chain chain = MakeChain(own, trusted);
        chain.Build(own);
        return [.. chain.ChainElements.Skip(1).Select(element => NewestOf(element.Certificate))];

        X509Certificate2 NewestOf(X509Certificate2 used) => trusted
            .Where(other => other.Subject == used.Subject && other.GetPublicKey().SequenceEqual(used.GetPublicKey()))
            .Append(used).OrderBy(same => same.NotAfter).Last();
    }

    private static X509Chain MakeChain(X509Certificate2 own, X509Certificate2Collection trusted)
    {
        var chain = new X509Chain { ChainPolicy = TlsHandshake.PolicyFor(() => trusted) };
        chain.ChainPolicy.ExtraStore.AddRange(CertificateChains.AuthoritiesOf(own));
        chain.ChainPolicy.VerificationFlags = X509VerificationFlags.IgnoreNotTimeValid;
        return chain;
    }

    private static string? FindFault(
        X509Certificate2 own, X509Certificate2Collection trusted, string usage, string users)
    {
        using X509Chain chain = MakeChain(own, trusted);
        chain.ChainPolicy.ApplicationPolicy.Add(new Oid(usage));
        if (chain.Build(own))
            return null;

        X509ChainStatusFlags faults = chain.ChainStatus.Aggregate(
            X509ChainStatusFlags.NoError, (all, one) => all | one.Status) & ~X509ChainStatusFlags.NotTimeValid;
        if (faults == X509ChainStatusFlags.NotValidForUsage)
            return $"its certificate is not valid for {users}";
        return trusted.Any(authority => authority.Subject == authority.Issuer)
            ? $"its authorities do not accept its certificate from {own.Issuer} ({faults})"
            : "its authorities have no self-signed root";
    }
}
