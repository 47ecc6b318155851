using System.Text;
using Coordination.Recipes.Queues;
using Coordination.Samples.Recipes.CommandLine;
using Coordination.Samples.Recipes.Events;

namespace Coordination.Samples.Recipes.Commands;

/// <summary><c>queue put</c>: puts every line of standard input into the queue, and waits while it is full.</summary>
internal sealed class QueuePutCommand : RecipeCommand
{
    // With a byte order mark of its own, the reader keeps this encoding when it meets that mark.
    private static readonly UTF8Encoding StrictUtf8 =
        new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    private readonly ZPath _path;
    private readonly PutOptions _options;

    public QueuePutCommand(Arguments arguments)
    {
        _path = arguments.TakeRequiredPath("--path");
        _options = new PutOptions
        {
            Priority = arguments.TakeNumber("--priority", fallback: 0, int.MinValue),
            Delay = TimeSpan.FromMilliseconds(arguments.TakeNumber("--delay-ms", fallback: 0)),
        };
    }

    public override async Task<int> RunAsync(Shell shell, ICoordinationClient client)
    {
        DistributedQueue queue = client.Queue(_path, new QueueOptions { Id = shell.Id });
        using var input = new StreamReader(Console.OpenStandardInput(), StrictUtf8);
        while (await ReadAsync(input, shell.Stop) is { } item)
        {
            await queue.PutAsync(Encoding.UTF8.GetBytes(item), _options, shell.StopSoon);
            shell.Events.Write(new RecipeEvent { Event = "put", Item = item });
        }

        return 0;
    }

    private static async Task<string?> ReadAsync(StreamReader input, CancellationToken stop)
    {
        stop.ThrowIfCancellationRequested();
        try
        {
            // A read from a terminal or a pipe cannot be cancelled, only abandoned.
            return await input.ReadLineAsync(CancellationToken.None).AsTask().WaitAsync(stop);
        }
        catch (DecoderFallbackException wrong)
        {
            throw new IOException($"The input is not UTF-8. {wrong.Message}", wrong);
        }
    }
}
