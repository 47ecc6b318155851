/// <summary>The tickets that the processes have reported as sold, each with its seller.</summary>
internal sealed class TicketOffice
{
    private readonly Lock _gate = new();
    private readonly List<(string Seller, string Ticket)> _sold = [];
    private readonly SemaphoreSlim _news = new(0);

    /// <summary>Whether no number was sold twice.</summary>
    public bool AreUnique
    {
        get
        {
            lock (_gate)
                return _sold.DistinctBy(sale => sale.Ticket).Count() == _sold.Count;
        }
    }

    /// <summary>Adds a line that a process has printed.</summary>
    public void Add(string? line)
    {
        if (line?.Split(' ') is not [var seller, var ticket])
            return;
        lock (_gate)
            _sold.Add((seller, ticket));
        _news.Release();
    }

    /// <summary>Waits until one process has sold this many more tickets, and returns its number.</summary>
    public async Task<string> SoldAsync(int count)
    {
        int before;
        lock (_gate)
            before = _sold.Count;
        while (true)
        {
            if (!await _news.WaitAsync(TimeSpan.FromMinutes(1)))
                throw new TimeoutException("No ticket was sold for a minute. The processes print their errors above.");
            lock (_gate)
            {
                string? seller = _sold.Skip(before).GroupBy(sale => sale.Seller)
                    .FirstOrDefault(sales => sales.Count() >= count)?.Key;
                if (seller is not null)
                    return seller;
            }
        }
    }
}
