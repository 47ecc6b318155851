// The recipes as shell commands: one sub-command each, with one JSON event per line on standard output. Try:
//   dotnet run --project samples/Recipes -- lock --connect 127.0.0.1:2181 --path /locks/nightly -- ./report.sh
using System.Runtime.InteropServices;
using Coordination.Samples.Recipes;
using Coordination.Samples.Recipes.CommandLine;
using Coordination.Samples.Recipes.Events;
using Coordination.Samples.Server;

const int WrongArgument = 2;

if (args.TakeWhile(static word => word != "--").LastOrDefault() == "--help")
{
    Console.WriteLine(Help.Text);
    return 0;
}

RecipeCommand command;
CommonOptions common;
try
{
    var arguments = new Arguments(args);
    string name = arguments.TakeSubCommand(RecipeCommand.Names);
    common = CommonOptions.Take(arguments);
    command = RecipeCommand.Take(name, arguments);
    arguments.ExpectEnd();
    if (command.NamesZnodeById && !Arguments.IsName(common.Id))
        throw new UsageException($"--id: '{common.Id}' is no name of a znode");
}
catch (UsageException error)
{
    Console.Error.WriteLine(error.Message);
    return WrongArgument;
}

IgnoredSignals.StopIgnoring(IgnoredSignals.Interrupt);
var events = new EventWriter(new StandardOutput(), common.Id) { NeedsReader = command.NeedsReader };
await using var shell = new Shell(common, events);
using var terminated = PosixSignalRegistration.Create(PosixSignal.SIGTERM, shell.OnSignal);
using var interrupted = PosixSignalRegistration.Create(PosixSignal.SIGINT, shell.OnSignal);
using var hungUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, shell.OnSignal);
return await shell.RunAsync(command);
