using System.Runtime.CompilerServices;

namespace Coordination.Recipes.WaitingLine;

/// <summary>
/// Makes the beginnings of contenders' names. Each carries a number of its own, by which a znode is found again if the
/// answer to its create was lost.
/// </summary>
internal static class ContenderNames
{
    private static readonly ConditionalWeakTable<ICoordinationClient, StrongBox<long>> Counters = [];

    /// <summary>Waits for the first session. Names are made of its id, which no other client has.</summary>
    public static async ValueTask ReadyAsync(ICoordinationClient client, CancellationToken cancellationToken)
    {
        while (client.Session.Id == SessionId.None)
        {
            try
            {
                await client.ExistsAsync(ZPath.Root, options: null, cancellationToken).ConfigureAwait(false);
                return;
            }
            catch (SessionExpiredException)
            {
                // There has been a session, then, and the client opens the next one.
            }
            catch (RequestRejectedException hidden) when (hidden.Code == ErrorCode.NoAuth)
            {
                return; // This answer comes in a session too.
            }
        }
    }

    /// <summary>The beginning that Curator's <c>withProtection</c> makes: <c>_c_&lt;guid&gt;-</c>.</summary>
    public static ContenderPrefix Curator(ICoordinationClient client, string label) =>
        new($"_c_{NextId(client):D}-{label}");

    /// <summary>The beginning that kazoo's <c>Lock</c> makes: <c>&lt;guid&gt;</c> in 32 digits.</summary>
    public static ContenderPrefix Kazoo(ICoordinationClient client, string label) =>
        new($"{NextId(client):N}{label}");

    /// <summary>
    /// Two beginnings: of a znode in Curator's layout, and of its companion in kazoo's. Curator sorts a name that it
    /// does not know as a whole. The companion's begins with an underscore, which sorts after all numbers, so no
    /// contender of Curator waits for it (<c>StandardLockInternalsDriver.standardFixForSorting</c>).
    /// </summary>
    public static ContenderPrefix Both(ICoordinationClient client, string curatorLabel, string kazooLabel)
    {
        Guid id = NextId(client);
        return new ContenderPrefix($"_c_{id:D}-{curatorLabel}", $"_k_{id:D}{kazooLabel}");
    }

    /// <summary>Whether a name belongs to a companion. It is no contender of its own.</summary>
    public static bool IsCompanion(string name) => name.StartsWith("_k_", StringComparison.Ordinal);

    /// <summary>
    /// A number that no other client makes, and this one only once. It is not drawn at random, so that a simulated run
    /// can be repeated. The session's id is unique in the ensemble, and the count in this client. The clock tells apart
    /// the clients that have had the same session, because one handed it to the other by a ticket.
    /// </summary>
    public static Guid NextId(ICoordinationClient client)
    {
        StrongBox<long> counter = Counters.GetValue(client, static _ => new StrongBox<long>());
        ulong count = (ulong)Interlocked.Increment(ref counter.Value);
        ulong low = (ulong)client.TimeProvider.GetTimestamp() + (count << 40) + count;
        ulong high = (ulong)client.Session.Id.Value;
        return new Guid(
            (uint)(high >> 32), (ushort)(high >> 16), (ushort)high, (byte)(low >> 56), (byte)(low >> 48),
            (byte)(low >> 40), (byte)(low >> 32), (byte)(low >> 24), (byte)(low >> 16), (byte)(low >> 8), (byte)low);
    }
}
