using Coordination.Configuration;
using Coordination.Recipes.ConfigSubscriptions;
using Coordination.Samples.Recipes.CommandLine;
using Coordination.Samples.Recipes.Events;

namespace Coordination.Samples.Recipes.Commands;

/// <summary><c>config</c>: follows a document, and prints its keys and values.</summary>
internal sealed class ConfigCommand : RecipeCommand
{
    // After the first connection the command waits for the server for any time.
    private static readonly TimeSpan Patience = TimeSpan.FromHours(1);

    private static readonly Dictionary<string, ConfigFormat> Formats = new()
    {
        ["yaml"] = ConfigFormat.Yaml,
        ["json"] = ConfigFormat.Json,
        ["properties"] = ConfigFormat.Properties,
        ["raw"] = ConfigFormat.Raw,
    };

    private readonly ZPath _path;
    private readonly VersionedKeys _parser;
    private readonly string? _fallback;
    private ConfigVersion<KeysVersion>? _told;
    private string? _toldError;

    public ConfigCommand(Arguments arguments)
    {
        _path = arguments.TakeRequiredPath("--path");
        string format = arguments.TakeChoice("--format", FormatOf(_path), [.. Formats.Keys]);
        _parser = new VersionedKeys(ConfigKeys.ParserFor(_path, Formats[format]));
        _fallback = arguments.TakeText("--fallback");
    }

    public override async Task<int> RunAsync(Shell shell, ICoordinationClient client)
    {
        // A missing or invalid document may be corrected, so every change is tried.
        await foreach (WatchEvent _ in client.WatchAsync(_path, options: null, shell.Stop))
        {
            if (await TryStartAsync(shell, client, Patience) is not { } subscription)
                continue;
            await using (subscription)
            {
                await foreach (ConfigState<KeysVersion> state in subscription.WatchAsync(shell.Stop))
                    Tell(shell, state);
            }

            break;
        }

        return 0;
    }

    /// <summary>Prints the settings of the fallback file.</summary>
    public override async Task RunOfflineAsync(Shell shell, ICoordinationClient client)
    {
        if (_fallback is null || !File.Exists(_fallback))
            return;
        try
        {
            await using ConfigSubscription<KeysVersion>? kept = await TryStartAsync(shell, client, TimeSpan.Zero);
            if (kept is not null)
                Tell(shell, kept.State);
        }
        catch (TimeoutException unusable)
        {
            // The file is broken or cannot be read. A server may still come.
            Console.Error.WriteLine(unusable.Message);
        }
    }

    private async Task<ConfigSubscription<KeysVersion>?> TryStartAsync(
        Shell shell, ICoordinationClient client, TimeSpan loadTimeout)
    {
        var options = new ConfigOptions { LastGoodFile = _fallback, LoadTimeout = loadTimeout };
        try
        {
            return await client.FollowConfigAsync(_path, _parser, options, shell.Stop);
        }
        catch (Exception failure) when (failure is ConfigMissingException or BrokenDocumentException)
        {
            TellFailure(shell, failure);
            return null;
        }
    }

    private void Tell(Shell shell, ConfigState<KeysVersion> state)
    {
        if (state.Current is { } current && current != _told)
        {
            _told = current;
            shell.Events.Write(
                new RecipeEvent { Event = "config", Version = current.Value.Version, Values = current.Value.Keys });
        }

        if (state.Failure is { } failure)
            TellFailure(shell, failure);
        else
            _toldError = null;
    }

    private void TellFailure(Shell shell, Exception failure)
    {
        int version = (failure as BrokenDocumentException)?.Version ?? KeysVersion.None;
        string error = $"{version} {failure.Message}";
        if (error == _toldError)
            return;
        _toldError = error;
        shell.Events.Write(new RecipeEvent { Event = "broken", Version = version, Error = failure.Message });
    }

    private static string FormatOf(ZPath path) => Path.GetExtension(path.Name.ToString()).ToLowerInvariant() switch
    {
        ".json" => "json",
        ".properties" => "properties",
        _ => "yaml",
    };
}
