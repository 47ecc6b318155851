using Coordination.Samples.Crush;
using Coordination.Samples.Recipes.CommandLine;

// A crushtool made of Coordination.Crush. Every command is a few lines, as the library does the work.
// The tool flushes the writer. A disposal would try a failed write again.
var output = new StreamWriter(new StandardOutput(), bufferSize: 1 << 16);
return CrushTool.Run(args, Console.In, output, Console.Error);
