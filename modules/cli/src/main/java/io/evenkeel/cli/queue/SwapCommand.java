package io.evenkeel.cli.queue;

import io.evenkeel.core.text.Counts;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.repair.AliasSwap;
import io.evenkeel.writer.verify.Verifier;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "swap", header = "Point the alias of a queued index to a reindexed copy", description = """
        First reindex in both clusters, with "version_type": "external". This command then applies the writes that \
        arrived during the reindex, compares the new index with the old one, and swaps the alias. Applications can \
        keep writing throughout. Nothing is deleted. After Ctrl-C or a crash, run the same command again.""",
        exitCodeListHeading = "%nExit codes:%n", exitCodeList = {" 0:done, or the plan can be carried out",
                " 1:the new index differs, or a request failed", " 2:wrong command line or configuration"},
        footer = """
                evenkeel queue swap products products-2
                evenkeel queue swap products products-2 --yes""")
final class SwapCommand implements Callable<Integer> {

    /** @param equal whether both clusters were found equal after the swap */
    record Result(List<String> plan, List<AliasSwap.Comparison> comparisons, boolean swapped, boolean equal) {}

    @Mixin
    private QueueOptions options = new QueueOptions();

    @Parameters(index = "0", paramLabel = "ALIAS", description = "a queued index, or SERVICE/ALIAS")
    private String name = "";

    @Parameters(index = "1", paramLabel = "INDEX", description = "the new index; it must exist in both clusters")
    private String to = "";

    @Option(names = "--accept-loss", description = "swap even if the new index differs from the old one")
    private boolean acceptLoss;

    @Option(names = "--yes", description = "carry out the plan")
    private boolean confirmed;

    @Override
    public Integer call() throws Exception {
        if (!QueuedIndex.NAME.matcher(to).matches()) {
            throw options.wrongUse("INDEX must be the name of one index, was '" + to + "'");
        }
        return options.run(name, this::plan, result -> !confirmed || result.equal());
    }

    private Result plan(WriterClients clients, QueuedIndex index) throws ClusterException, InterruptedException {
        var swaps = new ArrayList<AliasSwap>();
        for (var copy : index.copies().reversed()) {
            swaps.add(new AliasSwap(clients, copy, to, options.progress()));
        }
        var plan = swaps.stream().map(AliasSwap::plan).toList();
        options.print("Plan:");
        options.printList(plan);
        if (!confirmed) {
            options.print(QueueOptions.NO_CHANGE);
            return new Result(plan, List.of(), false, false);
        }
        swaps.removeIf(AliasSwap::isDone);
        var comparisons = prepare(swaps);
        if (!acceptLoss && comparisons.stream().anyMatch(found -> found.differing() > 0)) {
            options.print(
                    "The alias was not swapped. Let the reindex finish, or correct the mapping. If you want these differences, add --accept-loss.");
            return new Result(plan, comparisons, false, false);
        }
        for (var swap : swaps) {
            swap.swap(acceptLoss);
        }
        options.print(index.name() + " now points to " + to + " in both clusters.");
        var found = new Verifier(clients, index, options.progress()).sample();
        options.print(index.name() + ": " + found.describe());
        options.printList(found.examples());
        return new Result(plan, comparisons, true, found.foundEqual());
    }

    private List<AliasSwap.Comparison> prepare(List<AliasSwap> swaps) throws ClusterException, InterruptedException {
        var comparisons = new ArrayList<AliasSwap.Comparison>();
        for (var swap : swaps) {
            var found = swap.prepare();
            options.print(found.cluster() + ": " + to + " differs from " + found.from() + " in " + found.differing()
                    + " of " + found.documents() + " documents");
            options.printList(found.examples());
            if (found.withoutChanges() > 0) {
                options.print("The reindex has changed the documents, but "
                        + Counts.exact(found.withoutChanges(), "later write")
                        + " came from the topic without that change. So will all future ones. Let the application make the change,"
                        + " or a default pipeline of " + to + ".");
            }
            comparisons.add(found);
        }
        return comparisons;
    }
}
