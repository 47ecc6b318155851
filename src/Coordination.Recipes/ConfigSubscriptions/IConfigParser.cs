namespace Coordination.Recipes.ConfigSubscriptions;

/// <summary>Turns the documents of a configuration into a value.</summary>
public interface IConfigParser<out T>
{
    /// <summary>Parses the documents.</summary>
    /// <param name="documents">
    /// The documents that exist, in the order of the options; later ones override earlier ones. For subtrees, the
    /// znodes of all of them together in path order. Empty only if the configuration is optional.
    /// </param>
    /// <returns>The value. It must not change afterwards.</returns>
    /// <exception cref="Exception">
    /// The documents are broken; the message should say where. The subscription reports the exception, and keeps the
    /// last good version.
    /// </exception>
    T Parse(IReadOnlyList<ConfigDocument> documents);

    /// <summary>
    /// Parses the documents that are to replace a good version. A parser can refuse documents that look like a failed
    /// write. By default it calls <see cref="Parse"/>. A parser that wraps another one must pass this call on too.
    /// </summary>
    /// <param name="documents">The documents, as <see cref="Parse"/> gets them.</param>
    /// <param name="inForce">
    /// The documents of the last good version, or at the start those of the last-good file; none if there is neither.
    /// </param>
    /// <exception cref="Exception">The documents are broken, or must not replace those in force.</exception>
    T ParseNext(IReadOnlyList<ConfigDocument> documents, IReadOnlyList<ConfigDocument> inForce) => Parse(documents);
}
