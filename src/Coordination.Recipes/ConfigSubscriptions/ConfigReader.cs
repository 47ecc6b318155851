using Coordination.Internal;
using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;
using Coordination.Requests;

namespace Coordination.Recipes.ConfigSubscriptions;

/// <summary>
/// Reads all documents by one multi-read. The ensemble answers that out of one state of its tree, so the changes of one
/// transaction are seen together or not at all.
/// </summary>
internal static class ConfigReader
{
    /// <summary>
    /// The most znodes of a subtree. One multi-read has two operations for each: its data and its children.
    /// </summary>
    public const int MostKeys = 4_000;

    // A growing subtree is reported only past both limits. An outage or a short import passes just one.
    private const int LeastAttempts = 10;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <exception cref="TimeoutException">A subtree keeps growing faster than it is read.</exception>
    public static ValueTask<Reading> ReadAsync(
        ICoordinationClient client, IReadOnlyList<ZPath> paths, bool isSubtree, CancellationToken cancellationToken) =>
        RepeatedCall.UntilAnsweredAsync(
            client,
            token => isSubtree ? ReadTreesAsync(client, paths, token) : ReadDocumentsAsync(client, paths, token),
            PassingRefusal.IsOfCall,
            cancellationToken);

    private static async ValueTask<Reading> ReadDocumentsAsync(
        ICoordinationClient client, IReadOnlyList<ZPath> paths, CancellationToken cancellationToken)
    {
        int atOnce = PlantedBugs.IsOn(PlantedRecipeBugs.ReadsOneByOne) ? 1 : paths.Count;
        var results = new List<OperationResult>(paths.Count);
        foreach (ZPath[] some in paths.Chunk(atOnce))
        {
            results.AddRange(await client.ReadManyAsync(
                [.. some.Select(static path => (IRequest)new GetDataRequest(path))], null, cancellationToken)
                .ConfigureAwait(false));
        }

        var documents = new List<ConfigDocument>(paths.Count);
        ZPath? missing = null;
        for (int i = 0; i < paths.Count; i++)
        {
            if (DocumentAt(paths[i], results[i]) is { } document)
                documents.Add(document);
            else
                missing ??= paths[i];
        }

        return new Reading(documents, missing);
    }

    private static async ValueTask<Reading> ReadTreesAsync(
        ICoordinationClient client, IReadOnlyList<ZPath> roots, CancellationToken cancellationToken)
    {
        long began = client.TimeProvider.GetTimestamp();
        ZPath[] znodes = await ListAsync(client, roots, cancellationToken).ConfigureAwait(false);
        for (int attempt = 1; ; attempt++)
        {
            IReadOnlyList<OperationResult> results = await client.ReadManyAsync(
                [.. ListsOf(znodes), .. znodes.Select(static path => (IRequest)new GetDataRequest(path))],
                null, cancellationToken).ConfigureAwait(false);

            // The answer is complete unless it names a znode that was created since the listing.
            ZPath[] named = [.. roots.Union(ChildrenIn(znodes, results))];
            if (!named.Except(znodes).Any())
                return ToReading(roots, znodes.Zip(results.Skip(znodes.Length), DocumentAt).OfType<ConfigDocument>());
            znodes = named;
            CheckCount(roots, znodes.Length);
            if (attempt >= LeastAttempts && client.TimeProvider.GetElapsedTime(began) > Patience)
                throw new TimeoutException($"Keys of '{roots[0]}' are created faster than they are read.");
        }
    }

    private static Reading ToReading(IReadOnlyList<ZPath> roots, IEnumerable<ConfigDocument> found)
    {
        ConfigDocument[] documents = [.. found.OrderBy(static one => one.Path.Value, StringComparer.Ordinal)];
        IEnumerable<ZPath> missing = roots.Except(documents.Select(static one => one.Path));
        return new Reading(documents, missing.Select(static root => (ZPath?)root).FirstOrDefault());
    }

    /// <summary>Lists the roots and all below them, level by level. Missing roots are included.</summary>
    private static async ValueTask<ZPath[]> ListAsync(
        ICoordinationClient client, IReadOnlyList<ZPath> roots, CancellationToken cancellationToken)
    {
        ZPath[] znodes = [];
        for (ZPath[] level = [.. roots.Distinct()]; level.Length > 0;)
        {
            znodes = [.. znodes, .. level];
            CheckCount(roots, znodes.Length);
            IReadOnlyList<OperationResult> results =
                await client.ReadManyAsync([.. ListsOf(level)], null, cancellationToken).ConfigureAwait(false);
            level = [.. ChildrenIn(level, results).Except(znodes)];
        }

        return znodes;
    }

    private static void CheckCount(IReadOnlyList<ZPath> roots, int count)
    {
        if (count > MostKeys)
        {
            throw new InvalidOperationException(
                $"Below '{roots[0]}' are more than {MostKeys} znodes, which is no configuration.");
        }
    }

    private static IEnumerable<IRequest> ListsOf(ZPath[] parents) =>
        parents.Select(static path => (IRequest)new GetChildrenRequest(path));

    private static IEnumerable<ZPath> ChildrenIn(ZPath[] parents, IReadOnlyList<OperationResult> results) =>
        parents.SelectMany((parent, i) => NamesIn(parent, results[i]).Where(IsDocument).Select(name => parent / name));

    private static ConfigDocument? DocumentAt(ZPath path, OperationResult result) => result.Code switch
    {
        ErrorCode.Ok => result.Body is GetDataResponse body ? new ConfigDocument(path, body.Data, body.Stat) : null,
        ErrorCode.NoNode => null,
        _ => throw CoordinationException.For(result.Code, path),
    };

    private static IReadOnlyList<string> NamesIn(ZPath parent, OperationResult result) =>
        result.Code is ErrorCode.Ok or ErrorCode.NoNode
            ? (result.Body as GetChildrenResponse)?.Children ?? []
            : throw CoordinationException.For(result.Code, parent);

    // The znodes that publishers keep beside documents are no part of the configuration.
    private static bool IsDocument(string name) => name is not (ConfigPublisher.HistoryName or WriterLine.Name);

    /// <summary>The documents as they were at one moment.</summary>
    /// <param name="Documents">The documents that exist, in order.</param>
    /// <param name="Missing">The first path at which there is no document; null if all exist.</param>
    internal readonly record struct Reading(IReadOnlyList<ConfigDocument> Documents, ZPath? Missing)
    {
        /// <summary>Describes in one line why these documents cannot be used.</summary>
        public string Describe(Exception failure)
        {
            string reason = LoggedReason.Of(failure);
            // A parser that knows the path names the broken document itself.
            bool isNamed = failure is ConfigMissingException || Documents.Count != 1
                || reason.Contains(Documents[0].Path.Value, StringComparison.Ordinal);
            return isNamed ? reason : $"Version {Documents[0].Stat.Version} cannot be parsed. {reason}";
        }

        /// <summary>Whether earlier documents are the same: the same znodes, none created or set in between.</summary>
        public bool Shows(IReadOnlyList<ConfigDocument> earlier)
        {
            if (earlier.Count != Documents.Count)
                return false;
            for (int i = 0; i < earlier.Count; i++)
            {
                if (earlier[i].Path != Documents[i].Path || earlier[i].Stat.Mzxid != Documents[i].Stat.Mzxid)
                    return false;
            }

            return true;
        }
    }
}
