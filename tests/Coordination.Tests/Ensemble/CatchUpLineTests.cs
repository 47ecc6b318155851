using Coordination.Ensemble.Watches;
using Coordination.Requests;
using Coordination.Testing;
using Coordination.Transports;

namespace Coordination.Tests.Ensemble;

/// <summary>Clients that come back together after many changes.</summary>
public sealed class CatchUpLineTests
{
    private const int Group = CatchUpThrottle.LargestGroup;

    [Fact]
    public void They_are_answered_in_their_order_and_each_group_needs_one_pass()
    {
        var ensemble = new EnsembleUnderTest(options =>
            (options.ReplayedAtOnce, options.CaughtUpAtOnce, options.Limits.LoggedChanges) = (10, 1, 100));
        ClientUnderTest writer = ensemble.Connect();
        ClientUnderTest[] returning = [.. Enumerable.Range(0, Group + 4).Select(_ => ensemble.Connect())];
        Zxid seen = ensemble.Ensemble.LastZxid;
        for (int i = 0; i < 200; i++)
            writer.Create($"/{i}");
        writer.Delete("/7");

        foreach (ClientUnderTest client in returning)
        {
            client.Sink.Forget();
            client.Send(new SetWatchesRequest(seen, ["/7"], [], [], [], []));
        }

        returning[1].Connection.Dispose(); // It has given up, and holds up nobody.

        foreach (ClientUnderTest client in returning.Where(client => client != returning[1]))
        {
            int turns = 0;
            for (; client.Sink.Told.Count == 0; turns++)
                Assert.True(ensemble.Time.RunOne());
            bool beginsPass = Array.IndexOf(returning, client) is 0 or 2 or Group + 2;
            Assert.InRange(turns, beginsPass ? 10 : 1, beginsPass ? 20 : 2);
            Assert.Equal(["NodeDeleted /7", "1 Ok"], client.Sink.Told);
        }
    }

    [Fact]
    public void Each_gets_in_a_group_what_it_gets_alone()
    {
        for (ulong seed = 1; seed <= 30; seed++)
            Assert.Equal(CatchUp(seed, passes: int.MaxValue), CatchUp(seed, passes: 1));
    }

    [Fact]
    public void Changes_between_the_answers_of_a_group_reach_each_once()
    {
        var ensemble = new EnsembleUnderTest(options => (options.ReplayedAtOnce, options.CaughtUpAtOnce) = (10, 1));
        ClientUnderTest writer = ensemble.Connect();
        ClientUnderTest[] returning = [.. Enumerable.Range(0, 5).Select(_ => ensemble.Connect())];
        List<Zxid?> changes = [.. Enumerable.Range(0, 50).Select(_ => writer.Set("/").Zxid)];
        foreach ((int i, ClientUnderTest client) in returning.Index())
            client.Send(new SetWatchesRequest(changes[i].GetValueOrDefault(), [], [], [], ["/"], []));

        while (returning[^1].Sink.Answers.Count == 0)
        {
            Assert.True(ensemble.Time.RunOne());
            writer.Send(new SetDataRequest(ZPath.Root, default, -1));
            changes.Add(ensemble.Ensemble.LastZxid);
        }

        ensemble.Time.RunPosted();
        Assert.All(returning, (client, i) =>
            Assert.Equal(changes.Skip(i + 1), client.Sink.Events.Select(static change => change.Zxid)));
    }

    /// <summary>Returns what clients are told that differ in their rights, their watches and their absence.</summary>
    private static string[] CatchUp(ulong seed, int passes)
    {
        var random = new SeededRandom(seed);
        var ensemble = new EnsembleUnderTest(options =>
            (options.ReplayedAtOnce, options.CaughtUpAtOnce, options.Limits.LoggedChanges) = (2, passes, 30));
        ClientUnderTest[] clients = [.. Enumerable.Range(0, 12).Select(_ => ensemble.Connect())];
        foreach (ClientUnderTest entitled in clients[..6])
            entitled.Call(new AuthRequest("digest", "a:b"u8.ToArray()));
        string[] paths = ["/a", "/b", "/c", "/a/x", "/a/y", "/b/x"];
        Zxid[] moments = [.. Enumerable.Range(0, 120).Select(_ => Write(paths[random.Next(paths.Length)]).Zxid)];

        foreach (ClientUnderTest client in clients)
            client.Send(new SetWatchesRequest(moments[random.Next(120)], Some(), Some(), Some(), Some(), Some()));
        ensemble.Time.RunPosted();

        return [.. clients.Select(static each => $"{string.Concat(each.Sink.Events)} {each.Sink.Answers[^1].Answer}")];

        ZPath[] Some() => [.. paths.Where(_ => random.Chance(0.3))];

        Answer<Response> Write(string path) => random.Next(3) switch
        {
            0 => clients[0].Create(path, acl: random.Chance(0.5) ? Acl.CreatorAll : Acl.Open),
            1 => clients[0].Set(path),
            _ => clients[0].Delete(path),
        };
    }
}
