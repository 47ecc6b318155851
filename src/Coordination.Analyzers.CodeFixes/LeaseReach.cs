using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Coordination.Analyzers.CodeFixes;

/// <summary>
/// Tells whether a lease seems to be meant for work after its block. A disposal at the end of the block would let that
/// work run without the lease, which is worse than the leak.
/// </summary>
internal static class LeaseReach
{
    /// <param name="taking">The statement that takes the lease.</param>
    public static bool MayOutlastBlock(StatementSyntax taking) =>
        HasWorkAfterBlock(taking) || (taking is LocalDeclarationStatementSyntax local && Leaves(local));

    /// <summary>The code in which the locals of a statement can be used.</summary>
    public static IEnumerable<SyntaxNode> ScopeOf(StatementSyntax statement) =>
        (statement.Parent is GlobalStatementSyntax top ? top.Parent : statement.Parent)?.DescendantNodes() ?? [];

    // As in "try { take } catch { return; } work".
    private static bool HasWorkAfterBlock(StatementSyntax taking) =>
        taking.Ancestors()
            .TakeWhile(static outer => outer is not (AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax))
            .OfType<StatementSyntax>().Any(IsFollowed);

    private static bool IsFollowed(StatementSyntax statement) => statement.Parent switch
    {
        BlockSyntax block => block.Statements.Last() != statement,
        GlobalStatementSyntax top => top.Parent?.ChildNodes().OfType<GlobalStatementSyntax>().Last() != top,
        _ => false,
    };

    private static bool Leaves(LocalDeclarationStatementSyntax local) =>
        ScopeOf(local).OfType<IdentifierNameSyntax>().Any(name =>
            local.Declaration.Variables.Any(one => one.Identifier.ValueText == name.Identifier.ValueText)
            && name.Ancestors().TakeWhile(outer => !outer.Contains(local)).Any(MayRunLater));

    // A function may run later. So may what is returned, assigned or handed on, unless it is awaited first.
    private static bool MayRunLater(SyntaxNode code) => code
        is AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax
        or ReturnStatementSyntax { Expression: not AwaitExpressionSyntax }
        or AssignmentExpressionSyntax { Right: not AwaitExpressionSyntax }
        || (code is ArgumentSyntax { Expression: InvocationExpressionSyntax }
            && !code.Ancestors().OfType<AwaitExpressionSyntax>().Any());
}
