using System.Collections.Immutable;
using Coordination.Analyzers;
using Coordination.Analyzers.CodeFixes;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Coordination.Tests.Analyzers;

public sealed class UndisposedLeaseFixTests : IDisposable
{
    private readonly AdhocWorkspace _workspace = new();

    public void Dispose() => _workspace.Dispose();

    [Theory]
    [InlineData("await mutex.AcquireAsync(stop);", "await using var lease = await mutex.AcquireAsync(stop);")]
    [InlineData("_ = await mutex.AcquireAsync(stop);", "await using var lease = await mutex.AcquireAsync(stop);")]
    [InlineData(
        "LockLease mine = await mutex.AcquireAsync(stop); await WorkAsync(mine.Lost);",
        "await using LockLease mine = await mutex.AcquireAsync(stop); await WorkAsync(mine.Lost);")]
    [InlineData(
        "var task = mutex.AcquireAsync(stop); var mine = await task;",
        "var task = mutex.AcquireAsync(stop); await using var mine = await task;")]
    [InlineData(
        "var a = stop.CanBeCanceled ? await mutex.AcquireAsync(stop) : await mutex.TryAcquireAsync();",
        "await using var a = stop.CanBeCanceled ? await mutex.AcquireAsync(stop) : await mutex.TryAcquireAsync();")]
    [InlineData(
        "var a = await mutex.TryAcquireAsync() ?? throw new TimeoutException();",
        "await using var a = await mutex.TryAcquireAsync() ?? throw new TimeoutException();")]
    [InlineData("var a = (await mutex.TryAcquireAsync())!;", "await using var a = (await mutex.TryAcquireAsync())!;")]
    [InlineData(
        "await mutex.AcquireAsync(); { await queue.TakeAsync(); }",
        "await using var lease = await mutex.AcquireAsync(); { await using var lease2 = await queue.TakeAsync(); }")]
    [InlineData(
        "var mine = await mutex.AcquireAsync(); await Task.WhenAll(WorkAsync(mine.Lost));",
        "await using var mine = await mutex.AcquireAsync(); await Task.WhenAll(WorkAsync(mine.Lost));")]
    public async Task All_leases_of_a_file_are_declared_with_await_using(string body, string mended)
    {
        Document document = DocumentOf(body);

        Document after = await UndisposedLeaseFix.FixAsync(
            document, await AnalyzeAsync(document), TestContext.Current.CancellationToken);

        Assert.Equal(AnalyzedCode.FileOf(mended), await TextOfAsync(after));
        Assert.Empty(await AnalyzeAsync(after));
    }

    [Fact]
    public async Task A_report_offers_its_fix()
    {
        Document document = DocumentOf("var mine = await mutex.AcquireAsync(stop);");

        CodeAction offered = Assert.Single(await OffersAsync(document));
        ImmutableArray<CodeActionOperation> operations =
            await offered.GetOperationsAsync(TestContext.Current.CancellationToken);

        Document? after = operations.OfType<ApplyChangesOperation>().Single().ChangedSolution.GetDocument(document.Id);
        Assert.NotNull(after);
        Assert.Equal(
            AnalyzedCode.FileOf("await using var mine = await mutex.AcquireAsync(stop);"), await TextOfAsync(after));
    }

    [Theory]
    [InlineData("if (stop.CanBeCanceled) await mutex.AcquireAsync(stop);")]
    [InlineData("if (await mutex.TryAcquireAsync() is null) return;")]
    [InlineData("int size = (await queue.TakeAsync(stop)).Data.Length;")]
    [InlineData("ILease? mine = await mutex.TryAcquireAsync(); if (mine is null) mine = await mutex.AcquireAsync();")]
    [InlineData("locks.AcquireLock(\"a\");")]
    [InlineData("Task task = mutex.AcquireAsync(stop).AsTask(); await task;")]
    [InlineData("object mine = await mutex.AcquireAsync();")]
    [InlineData("again: await WorkAsync(stop); var mine = await mutex.AcquireAsync(); goto again;")]
    public async Task A_lease_that_such_a_declaration_cannot_hold_gets_no_offer(string body) =>
        Assert.Empty(await OffersAsync(DocumentOf(body)));

    [Theory]
    [InlineData("try { await mutex.AcquireAsync(); } catch (TimeoutException) { return; } await WorkAsync(stop);")]
    [InlineData("if (stop.CanBeCanceled) { await mutex.AcquireAsync(); } await WorkAsync(stop);")]
    [InlineData("var mine = await mutex.AcquireAsync(); _ = Task.Run(() => WorkAsync(mine.Lost));")]
    [InlineData("async Task<CancellationToken> Lead() { var mine = await mutex.AcquireAsync(); return mine.Lost; }")]
    [InlineData("try { await mutex.AcquireAsync(); Console.WriteLine(); } catch { return; } await WorkAsync(stop);")]
    [InlineData("var mine = await mutex.AcquireAsync(); _ = WorkAsync(mine.Lost);")]
    [InlineData("var mine = await mutex.AcquireAsync(); _ = Task.Run(Work); Task Work() => WorkAsync(mine.Lost);")]
    [InlineData("var all = new List<Task>(); var mine = await mutex.AcquireAsync(); all.Add(WorkAsync(mine.Lost));")]
    public async Task A_lease_for_work_after_its_block_gets_no_offer(string body) =>
        Assert.Empty(await OffersAsync(DocumentOf(body)));

    private Document DocumentOf(string body) => _workspace.AddProject("Application", LanguageNames.CSharp)
        .WithCompilationOptions(AnalyzedCode.Empty.Options)
        .WithMetadataReferences(AnalyzedCode.Empty.References)
        .AddDocument("Application.cs", AnalyzedCode.FileOf(body));

    private static async Task<string> TextOfAsync(Document document) =>
        (await document.GetTextAsync(TestContext.Current.CancellationToken)).ToString();

    private static async Task<List<CodeAction>> OffersAsync(Document document)
    {
        ImmutableArray<Diagnostic> found = await AnalyzeAsync(document);
        Assert.NotEmpty(found);
        var offers = new List<CodeAction>();
        foreach (Diagnostic one in found)
        {
            await new UndisposedLeaseFix().RegisterCodeFixesAsync(new CodeFixContext(
                document, one, (offer, _) => offers.Add(offer), TestContext.Current.CancellationToken));
        }

        return offers;
    }

    private static async Task<ImmutableArray<Diagnostic>> AnalyzeAsync(Document document)
    {
        CancellationToken cancellationToken = TestContext.Current.CancellationToken;
        Compilation? compilation = await document.Project.GetCompilationAsync(cancellationToken);
        Assert.NotNull(compilation);
        Assert.DoesNotContain(
            compilation.GetDiagnostics(cancellationToken), fault => fault.Severity == DiagnosticSeverity.Error);
        return await compilation.WithAnalyzers([new UndisposedLeaseAnalyzer()])
            .GetAnalyzerDiagnosticsAsync(cancellationToken);
    }
}
