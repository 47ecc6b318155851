using System.Net;

namespace Coordination.Load.Growth;

/// <summary>Something of which a server holds more and more, and the operations whose costs may grow with it.</summary>
internal interface IGrowing : IDisposable
{
    /// <summary>The heading of its rows.</summary>
    string Name { get; }

    /// <summary>The numbers at which it is measured, in rising order.</summary>
    IReadOnlyList<int> Sizes { get; }

    IReadOnlyList<string> Operations { get; }

    /// <summary>Grows to a size. Returns the cost of each operation there, in microseconds.</summary>
    double[] Measure(IPEndPoint server, int size, CostMeter meter);
}
