using BenchmarkDotNet.Running;
using Coordination.Benchmarks;
using Coordination.Benchmarks.Crush;

// Without arguments BenchmarkDotNet asks what to run. "quick" runs every subject in three minutes, "memory" weighs the
// heap, "crush" places beside Ceph's crushtool.
switch (args)
{
    case ["quick", .. string[] subjects]:
        await QuickRun.RunAsync(subjects);
        break;
    case ["crush"]:
        BesideCeph.Run();
        break;
    case ["memory"]:
        await MemoryProbe.RunAsync();
        break;
    default:
        BenchmarkSwitcher.FromAssembly(typeof(World).Assembly).Run(args);
        break;
}
