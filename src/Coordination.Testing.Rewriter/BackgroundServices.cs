using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Coordination.Testing.Rewriter;

/// <summary>
/// Gives background services another base class. So they also run in a simulation if the framework's assemblies are
/// shared, as in a test of an ASP.NET application.
/// </summary>
internal static class BackgroundServices
{
    private const string Framework = "Microsoft.Extensions.Hosting.BackgroundService";

    /// <param name="type">Any type. It changes only if it is a service.</param>
    /// <param name="simulated">The new base class.</param>
    /// <param name="findRewritten">Finds a type of another assembly; null if that one is not rewritten.</param>
    public static void Rebase(
        TypeDefinition type, TypeDefinition simulated, Func<TypeReference, TypeDefinition?> findRewritten)
    {
        // The constructor of a direct subclass has such a call too.
        Instruction[] calls =
        [
            .. type.Methods.Where(method => method.HasBody).SelectMany(method => method.Body.Instructions)
                .Where(at => at.OpCode.Code == Code.Call
                    && at.Operand is MethodReference { HasThis: true, DeclaringType.FullName: Framework }),
        ];
        if (calls.Length == 0 || !IsService(type, simulated, findRewritten))
            return;
        TypeReference service = type.Module.ImportReference(simulated);
        if (type.BaseType.FullName == Framework)
            type.BaseType = service;
        foreach (Instruction call in calls)
            call.Operand = OfBase((MethodReference)call.Operand, service);
    }

    // Services often share a base class of the application. Their calls of base methods then name the framework's class
    // all the same. The shared class may be in another project, and may have its new base already.
    private static bool IsService(
        TypeDefinition? type, TypeDefinition simulated, Func<TypeReference, TypeDefinition?> findRewritten) =>
        type?.BaseType?.GetElementType() is { } ancestor
        && (ancestor.FullName == Framework || ancestor.FullName == simulated.FullName
            || IsService(ancestor as TypeDefinition ?? findRewritten(ancestor), simulated, findRewritten));

    // Other calls may share the reference, and belong to services whose base class stays.
    private static MethodReference OfBase(MethodReference called, TypeReference baseType)
    {
        var method = new MethodReference(called.Name, called.ReturnType, baseType) { HasThis = true };
        foreach (ParameterDefinition parameter in called.Parameters)
            method.Parameters.Add(new ParameterDefinition(parameter.ParameterType));
        return method;
    }
}
