using Coordination.Tree.Znodes;

namespace Coordination.Tests.Tree.Znodes;

public sealed class PathHashTests
{
    [Fact]
    public void The_hash_of_a_path_is_that_of_its_names_wherever_the_slashes_are()
    {
        const string Letters = "/abcdefgh\u012f\u2f00klmnopq"; // Two of them have the byte of a slash.
        for (int length = 1; length <= Letters.Length; length++)
        {
            char[] path = new char[length];
            for (int slashes = 1; slashes < 1 << length; slashes += 2)
            {
                for (int i = 0; i < length; i++)
                    path[i] = ((slashes >> i) & 1) == 1 ? '/' : Letters[i];
                if (NameByName(7, path) != PathHash.Of(7, path))
                    Assert.Fail($"{new string(path)} has two hashes.");
            }
        }
    }

    [Fact]
    public void The_hash_of_a_long_path_is_that_of_its_names() => Cases.ForAll(200, (ulong root, byte[] lengths) =>
    {
        string path = "/" + string.Join('/', lengths.Select(length => new string('n', length)));

        Assert.Equal(NameByName(root, path), PathHash.Of(root, path));
    });

    private static ulong NameByName(ulong hash, ReadOnlySpan<char> path)
    {
        foreach (ReadOnlySpan<char> name in new ZPathSegments(path))
            hash = PathHash.Child(hash, name);
        return hash;
    }
}
