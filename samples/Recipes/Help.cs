namespace Coordination.Samples.Recipes;

/// <summary>The answer to <c>--help</c>.</summary>
internal static class Help
{
    public const string Text = """
        Each sub-command prints its events as JSON, one on each line. They all take these options:
          --path PATH [--connect SERVERS] [--id NAME] [--session-ms N] [--wait-ms N] [--once] [--log]

        lock           [--mode mutex|read|write]
        semaphore      --permits N
        multilock      --paths /a,/b in place of --path
                       These three also take [--timeout-ms N] [--hold-ms N | --no-hold] [--count N] [--gap-ms N]
                       [--guard PATH] [--show-held] [-- COMMAND ...]
        elect          [--priority N] [--term-ms N] [--show-held]
        member         [--payload TEXT]
        register       --name NAME --address HOST --port N [--tag TEXT] [--weight N] [--payload TEXT]
                       [--layout own|curator]
        resolve        --name NAME [--strategy roundrobin|random|weighted|sticky] [--count N] [--layout own|curator]
        partition      --shards N [--show-held]
        counter        [--add N] [--count N]
        config         [--format yaml|json|properties|raw] [--fallback FILE]
        barrier        --parties N
        queue put      [--priority N] [--delay-ms N]
        queue take     [--count N] [--work-ms N] [--most-attempts N] [--show-held]
        queue requeue
        cache          [--mode node|children|subtree]
        watch          [--recursive]
        """;
}
