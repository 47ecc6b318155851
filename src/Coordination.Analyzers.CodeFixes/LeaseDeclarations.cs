using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;

namespace Coordination.Analyzers.CodeFixes;

/// <summary>
/// Finds the statements to which <c>await using</c> can be added. The lease is either declared as a local there, or it
/// is awaited and not used.
/// </summary>
internal sealed class LeaseDeclarations(SemanticModel model)
{
    private const string Keywords = "await using ";

    private readonly HashSet<(SyntaxNode Member, string Name)> _given = [];

    /// <summary>What to insert, in the order of the text.</summary>
    public static IReadOnlyList<TextChange> In(SemanticModel model, IEnumerable<Diagnostic> diagnostics)
    {
        SyntaxNode root = model.SyntaxTree.GetRoot();
        var declarations = new LeaseDeclarations(model);
        var changes = new List<TextChange>();
        foreach (TextSpan span in diagnostics.Select(one => one.Location.SourceSpan).OrderBy(span => span.Start))
        {
            TextChange? change = declarations.Declare(root.FindNode(span, getInnermostNodeForTie: true));
            // Both branches of a condition can take a lease for one local.
            if (change is { } found && !changes.Contains(found))
                changes.Add(found);
        }

        return changes;
    }

    private TextChange? Declare(SyntaxNode reported)
    {
        // Awaiting a Task without a type argument gives no value to declare, although a lease was taken.
        if (reported is not AwaitExpressionSyntax
            || model.GetTypeInfo(reported).Type is null or { SpecialType: SpecialType.System_Void })
            return null;
        SyntaxNode value = reported;
        while (value.Parent is { } parent && HasSameValue(parent))
            value = parent;
        return value.Parent switch
        {
            EqualsValueClauseSyntax { Parent.Parent.Parent: LocalDeclarationStatementSyntax local }
                when CanDeclare(local) && !IsSetAgain(local) && !IsObject(local) => Insert(local, Keywords),
            ExpressionStatementSyntax dropped when CanDeclare(dropped) =>
                Insert(dropped, $"{Keywords}var {NewName(dropped)} = "),
            AssignmentExpressionSyntax
            {
                Left: IdentifierNameSyntax { Identifier.ValueText: "_" } discard,
                Parent: ExpressionStatementSyntax statement
            } when CanDeclare(statement) => new TextChange(discard.Span, $"{Keywords}var {NewName(statement)}"),
            _ => null,
        };
    }

    private static bool HasSameValue(SyntaxNode parent) => parent
        is ParenthesizedExpressionSyntax
        or ConditionalExpressionSyntax
        or PostfixUnaryExpressionSyntax // The "!" of "(await mutex.TryAcquireAsync())!".
        or BinaryExpressionSyntax { OperatorToken.ValueText: "??" };

    // One that its method does not use yet.
    private string NewName(StatementSyntax statement)
    {
        SyntaxNode member = statement.Ancestors().First(
            one => one is CompilationUnitSyntax or (MemberDeclarationSyntax and not GlobalStatementSyntax));
        var used = new HashSet<string>(member.DescendantTokens().Select(token => token.ValueText));
        string name = "lease";
        for (int number = 2; used.Contains(name) || !_given.Add((member, name)); number++)
            name = $"lease{number}";
        return name;
    }

    private static TextChange Insert(StatementSyntax statement, string text) =>
        new(new TextSpan(statement.SpanStart, 0), text);

    // A branch without braces and a case of a switch cannot hold such a declaration, and no goto may pass it.
    private static bool CanDeclare(StatementSyntax statement) =>
        statement.Parent is BlockSyntax or GlobalStatementSyntax
        && !LeaseReach.ScopeOf(statement).OfType<LabeledStatementSyntax>().Any()
        && !LeaseReach.MayOutlastBlock(statement);

    private bool IsObject(LocalDeclarationStatementSyntax local) =>
        model.GetTypeInfo(local.Declaration.Type).Type is { SpecialType: SpecialType.System_Object };

    // A local that is declared so keeps its first value.
    private static bool IsSetAgain(LocalDeclarationStatementSyntax local) =>
        LeaseReach.ScopeOf(local).OfType<AssignmentExpressionSyntax>().Any(assignment =>
            assignment.Left is IdentifierNameSyntax name
            && local.Declaration.Variables.Any(one => one.Identifier.ValueText == name.Identifier.ValueText));
}
