using Coordination.Samples.Crush;
using Microsoft.Win32.SafeHandles;

// A crushtool made of Coordination.Crush. Every command is a few lines, as the library does the work.
// The tool flushes the writer. A disposal would try a failed write again.
var output = new StreamWriter(OpenOutput(), bufferSize: 1 << 16);
return CrushTool.Run(args, Console.In, output, Console.Error);

// The stream of the console hides that a pipe was closed, so a long test would go on for nobody.
static Stream OpenOutput()
{
    if (OperatingSystem.IsWindows() || !Console.IsOutputRedirected)
        return Console.OpenStandardOutput();
    var direct = new FileStream(new SafeFileHandle(1, ownsHandle: false), FileAccess.Write, bufferSize: 0);
    return direct.CanSeek ? Console.OpenStandardOutput() : direct;
}
