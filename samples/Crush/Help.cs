namespace Coordination.Samples.Crush;

/// <summary>The answer to <c>--help</c>, and to an unknown command.</summary>
internal static class Help
{
    public const string Text = """
        A map is a text or an encoded file. --compat 16 writes the form of Ceph 16, in place of that of Ceph 20.

        crush compile IN -o OUT [--compat 16]
        crush decompile IN [-o OUT] [--compat 16]
        crush build --num-osds N -o OUT [--compat 16] NAME ALGORITHM SIZE ...
        crush tree|dump|check FILE
        crush test --map FILE --rule N --num-rep N --min-x A --max-x B [--pool-id N] [--weight DEVICE W] ...
            [--show-utilization | --show-choose-tries | --show-statistics] [--output-csv NAME]
        crush compare A B --rule N --num-rep N --min-x A --max-x B
        crush bench --map FILE --rule N --num-rep N --count N [--mode single|bulk]
        crush osdmap pgs|objects --osdmap FILE.json --crush FILE
        crush prim
        crush edit IN -o OUT [--compat 16], with one of these:
            --add-item|--update-item ID WEIGHT NAME --loc TYPE NAME ...
            --add-bucket NAME TYPE [--loc TYPE NAME] ...
            --move NAME --loc TYPE NAME ...
            --remove-item NAME
            --reweight-item NAME WEIGHT
            --reweight
            --create-replicated-rule NAME ROOT TYPE [--device-class CLASS]
            --create-simple-rule NAME ROOT TYPE firstn|indep [--device-class CLASS]
            --remove-rule NAME
            --rebuild-class-roots
          and any of these:
            --set-TUNABLE N, such as --set-choose-total-tries 50
            --set-subtree-class BUCKET CLASS
            --reclassify-root BUCKET CLASS
            --reclassify-bucket PATTERN CLASS PARENT
        """;
}
