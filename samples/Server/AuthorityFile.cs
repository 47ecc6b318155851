using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Coordination.Transports.Tcp.Tls;

namespace Coordination.Samples.Server;

/// <summary>A PEM file with the authorities that the server trusts.</summary>
internal static class AuthorityFile
{
    /// <summary>
    /// Returns a function that reads the present authorities; null if the file has no valid certificate. A pipe is
    /// read only once.
    /// </summary>
    public static Func<X509Certificate2Collection>? TryOpen(string path)
    {
        using StreamReader file = File.OpenText(path);
        var first = new X509Certificate2Collection();
        try
        {
            first.ImportFromPem(file.ReadToEnd());
        }
        catch (CryptographicException)
        {
            return null;
        }

        if (first.Count == 0)
            return null;
        return file.BaseStream.CanSeek ? () => PemCertificate.ReadAuthorities(path) : () => first;
    }
}
