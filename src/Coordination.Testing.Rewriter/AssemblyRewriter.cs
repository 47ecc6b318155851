using System.Runtime.InteropServices;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Coordination.Testing.Rewriter;

/// <summary>Rewrites assemblies in the output folder of a test, and their symbols with them.</summary>
internal sealed class AssemblyRewriter : IDisposable
{
    private const string Testing = "Coordination.Testing";

    /// <summary>The flag of a method whose awaits are the runtime's work (<c>MethodImplOptions.Async</c>).</summary>
    private const int RuntimeAsync = 0x2000;

    private readonly string _folder;
    private readonly DefaultAssemblyResolver _resolver = new();
    private readonly AssemblyDefinition _testing;
    private readonly Replacements _replacements;

    public AssemblyRewriter(string folder)
    {
        _folder = folder;
        _resolver.AddSearchDirectory(folder);
        _resolver.AddSearchDirectory(RuntimeEnvironment.GetRuntimeDirectory());
        _testing = Read(PathOf(Testing), withSymbols: false);
        _replacements = new Replacements(_testing.MainModule);
    }

    /// <summary>The names of all assemblies that are rewritten together.</summary>
    public IReadOnlyList<string> Names { get; init; } = [];

    /// <summary>Rewrites an assembly. Returns the number of changed calls; 0 if it is rewritten already.</summary>
    public int Rewrite(string name)
    {
        string path = PathOf(name);
        using AssemblyDefinition assembly = Read(path, withSymbols: true);
        if (IsRewritten(assembly))
            return 0;
        Check(assembly.MainModule, name);

        ModuleDefinition module = assembly.MainModule;
        var methods = new MethodRewriter(module, _replacements);
        int count = 0;
        foreach (TypeDefinition type in module.GetTypes())
        {
            foreach (MethodDefinition method in type.Methods.Where(method => method.HasBody))
                count += methods.Rewrite(method.Body);
            BackgroundServices.Rebase(type, _replacements.BackgroundService, FindRewritten);
        }

        var access = new CustomAttribute(module.ImportReference(_replacements.GrantAccess));
        access.ConstructorArguments.Add(new CustomAttributeArgument(module.TypeSystem.String, Testing));
        assembly.CustomAttributes.Add(access);
        Write(assembly, path);
        return count;
    }

    public void Dispose()
    {
        _testing.Dispose();
        _resolver.Dispose();
    }

    // Not by the resolver, which would keep open a file that is still to be replaced.
    private TypeDefinition? FindRewritten(TypeReference type) =>
        Names.Contains(type.Scope.Name, StringComparer.OrdinalIgnoreCase)
            ? Read(PathOf(type.Scope.Name), withSymbols: false).MainModule.GetType(type.FullName) : null;

    private string PathOf(string name)
    {
        string path = Path.Combine(_folder, name + ".dll");
        return File.Exists(path)
            ? path
            : throw new RewritingException(
                $"There is no {name}.dll in {_folder}. A SimulatedAssembly is the name of a file there, without its "
                + "extension. Assemblies of .NET itself cannot be simulated.");
    }

    private AssemblyDefinition Read(string path, bool withSymbols) => AssemblyDefinition.ReadAssembly(
        path,
        new ReaderParameters
        {
            AssemblyResolver = _resolver,
            InMemory = true, // The file is replaced later.
            ReadSymbols = withSymbols,
            ThrowIfSymbolsAreNotMatching = false,
            SymbolReaderProvider = withSymbols ? new DefaultSymbolReaderProvider(throwIfNoSymbol: false) : null,
        });

    private bool IsRewritten(AssemblyDefinition assembly) =>
        assembly.CustomAttributes.Any(one =>
            one.AttributeType.FullName == _replacements.GrantAccess.DeclaringType.FullName
            && one.ConstructorArguments[0].Value is Testing);

    private static void Check(ModuleDefinition module, string name)
    {
        if ((module.Attributes & ModuleAttributes.ILOnly) == 0)
        {
            throw new RewritingException(
                $"{name}.dll contains native code, which cannot be simulated. Name it as an UnsimulatedAssembly in the "
                + "test project.");
        }

        if (module.GetTypes().SelectMany(type => type.Methods).Any(method =>
            ((int)method.ImplAttributes & RuntimeAsync) != 0))
        {
            throw new RewritingException(
                $"{name}.dll is compiled with runtime-async, which cannot be simulated. Remove runtime-async from the "
                + "Features of its project.");
        }
    }

    // The output folder may hold links to files that others use: packages, or the output of other projects. So the old
    // file is deleted, and never written to.
    private static void Write(AssemblyDefinition assembly, string path)
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("coordination-");
        try
        {
            assembly.Write(
                Path.Combine(folder.FullName, Path.GetFileName(path)),
                new WriterParameters { WriteSymbols = assembly.MainModule.HasSymbols });
            assembly.Dispose(); // On Windows the old symbols cannot be deleted while they are open.
            foreach (FileInfo written in folder.GetFiles())
            {
                string target = Path.Combine(Path.GetDirectoryName(path) ?? "", written.Name);
                File.Delete(target);
                written.MoveTo(target);
            }
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
