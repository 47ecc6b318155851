// Registers the containers of this machine's Docker engine, and prints the containers of all hosts:
//
//   dotnet run --project samples/ContainerAgent -- 127.0.0.1:2181
//
// Runs a container of an image, and keeps it running:
//
//   dotnet run --project samples/ContainerAgent -- 127.0.0.1:2181 run nginx
//
// With a sub-command first, it is a tool for scripts: a tree, an agent, a view of the containers, or a part of a
// resource pool.
using System.Runtime.InteropServices;
using Coordination.Samples.ContainerAgent;
using Coordination.Samples.Recipes.CommandLine;

const int WrongArgument = 2;

switch (args)
{
    case [.., "--help"]:
        Console.WriteLine(Help.Text);
        return 0;
    case [var address, "run", var image] when IsServer(address):
        await HostedRunner.RunAsync(address, image);
        return 0;
    case [var server] when IsServer(server):
        await HostedAgent.RunAsync(server);
        return 0;
}

SubCommand command;
try
{
    var arguments = new Arguments(args);
    command = SubCommand.Take(arguments.TakeSubCommand(SubCommand.Names), arguments);
    arguments.ExpectEnd();
}
catch (UsageException error)
{
    Console.Error.WriteLine(error.Message);
    return WrongArgument;
}

await using var shell = new Shell();
using var terminated = PosixSignalRegistration.Create(PosixSignal.SIGTERM, shell.OnSignal);
using var interrupted = PosixSignalRegistration.Create(PosixSignal.SIGINT, shell.OnSignal);
using var hungUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, shell.OnSignal);
return await command.RunAsync(shell);

static bool IsServer(string text) => char.IsAsciiLetterOrDigit(text.FirstOrDefault()) && text.Contains(':');
