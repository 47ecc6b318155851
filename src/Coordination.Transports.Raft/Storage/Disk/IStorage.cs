namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// The directory of a replica. Names are relative to it, with <c>/</c> between their parts. The empty name is the
/// directory itself. Every failure is a <see cref="StorageException"/>.
/// </summary>
internal interface IStorage
{
    /// <summary>The free room of the disk in bytes; <see cref="long.MaxValue"/> if it is unknown.</summary>
    long FreeBytes { get; }

    /// <summary>The full path of a name, for messages.</summary>
    string Locate(string name);

    /// <summary>Creates a directory if it does not exist, and makes its name durable.</summary>
    void CreateDirectory(string name);

    /// <summary>Creates an empty file. It replaces a file with the same name.</summary>
    IStorageFile Create(string name);

    /// <summary>
    /// Like <see cref="Create"/>, but the file may have the content of one that <see cref="DeleteWithoutWaiting"/> got.
    /// The caller overwrites it from its start, and then calls <see cref="IStorageFile.Truncate"/>.
    /// </summary>
    IStorageFile Reuse(string name);

    /// <summary>Opens a file to read and write. Returns null if it does not exist.</summary>
    IStorageFile? Open(string name);

    /// <summary>
    /// Returns a function that tells whether a name still leads to the file that it has now. If the system cannot
    /// tell, the function returns true.
    /// </summary>
    Func<bool> Follow(string name);

    /// <summary>Renames a file, which may be open. It replaces a file with the new name.</summary>
    void Rename(string from, string to);

    /// <summary>Deletes a file if it exists.</summary>
    void Delete(string name);

    /// <summary>
    /// Deletes the files that exist, without waiting until their room is free. To free 150 MB takes 30 ms or more.
    /// The storage may keep some under other names, for <see cref="Reuse"/>.
    /// </summary>
    void DeleteWithoutWaiting(List<string> names);

    /// <summary>
    /// The names of the files in a directory, without the directory's own name; empty if the directory does not exist.
    /// </summary>
    IReadOnlyList<string> List(string directory);

    /// <summary>Makes the names of the files in a directory durable, but not their contents.</summary>
    void SyncDirectory(string name);

    /// <summary>
    /// Locks a file against all other processes and callers, until the result is disposed. Also locks a directory,
    /// which is created if it does not exist. The lock on the file is not enough: the file could be deleted, and
    /// another process could create and lock a new one.
    /// </summary>
    IDisposable Lock(string name, string directory);
}
