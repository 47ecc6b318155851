using System.Security.Cryptography.X509Certificates;
using Coordination.Transports.Tcp.Tls;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Warns when a replica's certificate or its authorities have less than a tenth of their time left, or do not fit each
/// other after a renewal. Only handshakes check certificates, and a sound cluster makes none for months. It would fail
/// at its next lost connection.
/// </summary>
internal sealed class CertificateWatch : IDisposable
{
    private const int Tenths = 10;

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan Repetition = TimeSpan.FromDays(1);

    private readonly byte _self;
    private readonly PeerTlsOptions _tls;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly ITimer _timer;
    private int _isLooking;
    private (string? Fault, long At) _warned;

    public CertificateWatch(byte self, PeerTlsOptions tls, TimeProvider time, ILogger logger)
    {
        (_self, _tls, _time, _logger) = (self, tls, time, logger);
        _timer = time.CreateOwnTimer(OnTime, null, PeerOutage.Patience, Interval);
    }

    public void Dispose() => _timer.Dispose();

    private void OnTime(object? state)
    {
        if (Interlocked.Exchange(ref _isLooking, 1) == 0)
            WorkScheduler.For(_time).PostApart(new ActionWorkItem(Look));
    }

    // The application's code returns the certificates. It may block, or throw any exception.
    private void Look()
    {
        string? fault;
        try
        {
            (X509Certificate2 own, X509Certificate2Collection trusted) = (_tls.Certificate(), _tls.Authorities());
            fault = trusted.Count == 0 ? "its authorities are empty; a file of them must be in PEM format"
                : OwnChain.FindFault(own, trusted) ?? FindExpiry(own, trusted);
        }
        catch (Exception error)
        {
            fault = $"its certificate or its authorities cannot be read: {error.Message.TrimEnd('.')}";
        }

        if (fault is not null && (fault != _warned.Fault || _time.GetElapsedTime(_warned.At) >= Repetition))
        {
            _warned = (fault, _time.GetTimestamp());
            PeerLog.Expires(_logger, _self, fault);
        }

        Volatile.Write(ref _isLooking, 0);
    }

    private string? FindExpiry(X509Certificate2 own, X509Certificate2Collection trusted) =>
        FindExpiry(own, "its certificate")
        ?? FindExpiry(trusted.OrderBy(authority => authority.NotAfter).Last(), "its newest authority")
        ?? OwnChain.AuthoritiesOf(own, trusted).Concat(CertificateChains.AuthoritiesOf(own))
            .Select(authority => FindExpiry(authority, $"the authority {authority.Subject} in its chain"))
            .FirstOrDefault(fault => fault is not null);

    private string? FindExpiry(X509Certificate2 certificate, string name)
    {
        DateTime end = certificate.NotAfter.ToUniversalTime();
        TimeSpan life = end - certificate.NotBefore.ToUniversalTime();
        return end - _time.GetUtcNow().UtcDateTime < life / Tenths ? $"{name} is valid only until {end:u}" : null;
    }
}
