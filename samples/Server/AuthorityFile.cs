using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Coordination.Transports.Tcp.Tls;

namespace Coordination.Samples.Server;

/// <summary>A PEM file with the authorities that the server trusts.</summary>
/// <param name="Read">Reads the present authorities. A pipe is read only once.</param>
/// <param name="WasEmpty">Whether the file had no valid certificate when it was opened.</param>
internal sealed record AuthorityFile(Func<X509Certificate2Collection> Read, bool WasEmpty)
{
    public static AuthorityFile Open(string path)
    {
        using StreamReader file = File.OpenText(path);
        X509Certificate2Collection first = Parse(file.ReadToEnd());
        return new AuthorityFile(
            file.BaseStream.CanSeek ? () => PemCertificate.ReadAuthorities(path) : () => first, first.Count == 0);
    }

    private static X509Certificate2Collection Parse(string text)
    {
        try
        {
            var authorities = new X509Certificate2Collection();

            // As ReadAuthorities does: files that were joined may lack the line break between two blocks.
            authorities.ImportFromPem(text
                .Replace("-----BEGIN ", "\n-----BEGIN ", StringComparison.Ordinal)
                .Replace(" CERTIFICATE-----", " CERTIFICATE-----\n", StringComparison.Ordinal));
            return authorities;
        }
        catch (CryptographicException)
        {
            return [];
        }
    }
}
