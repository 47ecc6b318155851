using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Running.Deciding;
using Coordination.Recipes.Internal;

namespace Coordination.Recipes.Containers.Running.Documents;

/// <summary>Writes and reads requests and reports as the data of znodes.</summary>
internal static class RunCodec
{
    /// <summary>The version of the format that this library writes, and the greatest that it reads.</summary>
    public const int Version = 1;

    private const int FingerprintLength = 16;

    public static byte[] Write(ContainerRequest request)
    {
        RequestDocument document = RequestDocument.Of(request);
        document.V = Version;
        return JsonSerializer.SerializeToUtf8Bytes(document, RunJson.Default.RequestDocument);
    }

    public static byte[] Write(ContainerReport report)
    {
        ReportDocument document = ReportDocument.Of(report);
        document.V = Version;
        return JsonSerializer.SerializeToUtf8Bytes(document, RunJson.Default.ReportDocument);
    }

    /// <summary>Reads a request. It may be one that nobody can follow, as a person can write anything there.</summary>
    public static RunWish ReadRequest(in ZNode znode)
    {
        var wish = new RunWish
        {
            Name = znode.Path.Name.ToString(),
            Since = znode.Stat.Czxid,
            Revision = znode.Stat.Mzxid,
        };
        try
        {
            RequestDocument document = JsonSerializer.Deserialize(znode.Data.Span, RunJson.Default.RequestDocument)
                ?? throw new JsonException("There is null in place of an object.");
            if (document.V > Version)
            {
                return wish with
                {
                    Fault = $"The request has version {document.V} of the format, and the runner reads version "
                        + $"{Version}.",
                };
            }

            ContainerRequest request = document.ToRequest(wish.Name);
            return request.FindFault() is { } fault
                ? wish with { Fault = fault }
                : wish with { Request = request, Fingerprint = FingerprintOf(request) };
        }
        catch (JsonException broken)
        {
            return wish with { Fault = $"The request cannot be read: {JsonFault.WithoutQuote(broken).Message}" };
        }
    }

    /// <summary>Reads a report. One that this version of the library cannot read tells nothing.</summary>
    public static ContainerReport ReadReport(in ZNode znode)
    {
        try
        {
            ReportDocument? document = JsonSerializer.Deserialize(znode.Data.Span, RunJson.Default.ReportDocument);
            return document is { V: <= Version } ? document.ToReport() : new ContainerReport();
        }
        catch (JsonException)
        {
            return new ContainerReport();
        }
    }

    /// <summary>See <see cref="RunWish.Fingerprint"/>.</summary>
    public static string FingerprintOf(ContainerRequest request)
    {
        byte[] spec = JsonSerializer.SerializeToUtf8Bytes(SpecDocument.Of(request.Spec), RunJson.Default.SpecDocument);
        byte[] all = [.. spec, .. Encoding.UTF8.GetBytes((request.Claim?.Id ?? "") + RatesOf(request.Spec.Limits))];
        return Convert.ToHexStringLower(SHA256.HashData(all))[..FingerprintLength];
    }

    /// <summary>The limits that no engine changes later.</summary>
    private static string RatesOf(ContainerLimits limits) => limits.BlockDevice is null
        ? "" : $" {limits.BlockDevice} {limits.ReadBytesPerSecond} {limits.WriteBytesPerSecond}";
}
