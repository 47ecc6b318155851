namespace Coordination.Tree.Snapshots;

/// <summary>The first record of a snapshot: all of a tree but its sessions and znodes, and their numbers.</summary>
internal sealed record TreeHeader(
    Zxid Zxid, long TimeMs, TreeSettings Settings, long SessionsOpened, int Sessions, int Znodes)
{
    public static void Write(RecordWriter to, TreeImage image, int version)
    {
        to.UInt64(SnapshotFormat.Magic);
        to.Number(version);
        to.Int64(image.Zxid.Value);
        to.Int64(image.TimeMs);
        to.Flag(image.Settings.EnforceQuota);
        to.UInt64(image.Settings.PathSeed);
        to.Number(image.Settings.KeptAnswers);
        to.Int64(image.Settings.KeptAnswerBytes);
        to.Int64(image.SessionsOpened);
        to.Number(image.Sessions.Length);
        to.Number(image.ZnodeCount);
    }

    /// <summary>Reads a header. It is valid only if the record is not bad afterwards.</summary>
    /// <param name="record">The record.</param>
    /// <param name="version">The version of the format, also an unknown one; 0 if the record names none.</param>
    public static TreeHeader Read(ref RecordReader record, out ulong version)
    {
        if (record.UInt64() != SnapshotFormat.Magic)
            record.Fail("the data does not begin like a snapshot");
        version = record.Number();
        if (version is < SnapshotFormat.OldestVersion or > SnapshotFormat.ChangesVersion)
            record.Fail($"the format is version {version}, not one from 1 to {SnapshotFormat.ChangesVersion}");

        var zxid = new Zxid(record.Int64());
        long timeMs = record.Int64();
        TreeSettings settings = ReadSettings(ref record, version);
        long opened = record.Int64();
        int sessions = record.Count(int.MaxValue, "the number of sessions");
        int znodes = record.Count(int.MaxValue, "the number of znodes");
        if (znodes < ReservedPaths.Count)
            record.Fail("there are fewer znodes than in an empty tree");
        return new TreeHeader(zxid, timeMs, settings, opened, sessions, znodes);
    }

    private static TreeSettings ReadSettings(ref RecordReader record, ulong version)
    {
        bool enforceQuota = record.Flag("the setting for quotas");
        var settings = new TreeSettings { EnforceQuota = enforceQuota, PathSeed = record.UInt64() };
        if (version == SnapshotFormat.OldestVersion)
            return settings;

        int answers = record.Count(SnapshotFormat.MostKeptAnswers, "the limit of kept answers");
        long bytes = record.Int64();
        if (!record.IsBad && (answers == 0 || bytes is < 1 or > SnapshotFormat.MostKeptAnswerBytes))
            record.Fail("a limit of kept answers is out of range");
        return record.IsBad ? settings : settings with { KeptAnswers = answers, KeptAnswerBytes = bytes };
    }
}
