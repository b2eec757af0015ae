package io.evenkeel.cli.queue;

import io.evenkeel.cli.ConfigOption;
import io.evenkeel.cli.OutputOption;
import io.evenkeel.cli.ProgressBar;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.writer.WriterSetup;
import io.evenkeel.writer.restore.IndexPlan;
import io.evenkeel.writer.restore.Restore;
import io.evenkeel.writer.restore.RestoreRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "restore", header = "Rebuild indices from a snapshot and the queued writes", description = """
        Shows the plan, and changes nothing without --yes. It never overwrites an index. The writer ('evenkeel \
        writer' or 'evenkeel standalone') must be running, because it replays the queued writes. After Ctrl-C or a \
        crash, run the same command again.""", exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:done, or the plan can be carried out",
                " 1:an index is blocked or differs, or a request failed", " 2:wrong command line or configuration"},
        footer = """
                evenkeel queue restore primary --repository backups
                evenkeel queue restore primary --repository backups --yes
                evenkeel queue restore standby --index products --replay-only --yes""")
final class RestoreCommand implements Callable<Integer> {

    /**
     * The restore plan of one index, and its outcome.
     *
     * @param result null if the restore was only planned
     */
    record Row(String index, String plan, boolean blocked, Restore.@Nullable Outcome result) {

        Row(IndexPlan plan, Restore.@Nullable Outcome result) {
            this(plan.index(), plan.description(), plan instanceof IndexPlan.Blocked, result);
        }

        boolean failed() {
            return blocked || (result != null && !result.succeeded());
        }
    }

    @Mixin
    private ConfigOption config = new ConfigOption();

    @Mixin
    private OutputOption output = new OutputOption();

    @Parameters(paramLabel = "CLUSTER", description = "the cluster to restore the indices into")
    private String cluster = "";

    @Option(names = "--repository", paramLabel = "NAME",
            description = "a snapshot repository that is registered in this cluster")
    private @Nullable String repository;

    @Option(names = "--snapshot", paramLabel = "NAME",
            description = "snapshot to restore; default: the newest one that is known to be complete")
    private @Nullable String snapshot;

    @Option(names = "--taken-by", paramLabel = "CLUSTER",
            description = "the cluster that took the snapshots; default: replay enough writes to cover either cluster")
    private @Nullable String takenBy;

    @Option(names = "--index", paramLabel = "NAME",
            description = "index to restore; can be repeated; default: all queued indices, and the indices of the "
                    + "newest snapshot")
    private List<String> indices = new ArrayList<>();

    @Option(names = "--replay-only", description = "use no snapshot: replay the whole topic into the index as it is")
    private boolean replayOnly;

    @Option(names = "--accept-loss", description = "restore even if the plan lists missing writes")
    private boolean acceptLoss;

    @Option(names = "--yes", description = "carry out the plan")
    private boolean confirmed;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        var read = config.read();
        var request = request(read);
        try (var restore = new Restore(WriterSetup.forRestore(read, request.cluster()), request)) {
            var plans = restore.plan();
            if (plans.isEmpty()) {
                throw new IllegalStateException(
                        "nothing to restore: " + cluster + " has no queued index, and no snapshot was found");
            }
            var rows = plans.stream().map(plan -> new Row(plan, null)).toList();
            rows.forEach(row -> print(row.index() + ": " + (row.blocked() ? "BLOCKED: " : "") + row.plan()));
            if (rows.stream().anyMatch(Row::blocked)) {
                print("\nNothing was changed. To restore only some indices, name them with --index.");
            } else if (confirmed) {
                rows = run(restore, plans);
            } else {
                print("\nNothing was changed. To carry out this plan, add --yes.");
            }
            if (output.isJson()) {
                output.printJson(rows);
            }
            return rows.stream().anyMatch(Row::failed) ? 1 : 0;
        } catch (ClusterException failed) {
            throw new IllegalStateException("failed to restore " + cluster + ": " + failed.getMessage()
                    + "\nFix the cause, then run the same command again.", failed);
        }
    }

    private RestoreRequest request(EvenkeelConfig read) {
        if (replayOnly ? repository != null || snapshot != null : repository == null) {
            throw new ParameterException(spec.commandLine(), "use either --repository NAME or --replay-only");
        }
        return new RestoreRequest(known(read, cluster), indices.stream().distinct().toList(), repository, snapshot,
                takenBy == null ? null : known(read, takenBy), acceptLoss);
    }

    private ClusterId known(EvenkeelConfig read, String name) {
        var names = read.clusterIds().stream().map(ClusterId::value).toList();
        if (!names.contains(name)) {
            throw new ParameterException(spec.commandLine(), "there is no cluster '" + name + "' in " + config.file()
                    + ". There are: " + String.join(", ", names));
        }
        return new ClusterId(name);
    }

    private List<Row> run(Restore restore, List<IndexPlan> plans) throws ClusterException, InterruptedException {
        var progress = new ProgressBar(spec.commandLine());
        var rows = new ArrayList<Row>();
        print("");
        for (var plan : plans) {
            var outcome = restore.run(plan, progress);
            print(plan.index() + ": " + (outcome.succeeded() ? "" : "DIFFERS: ") + outcome.text());
            rows.add(new Row(plan, outcome));
        }
        return rows;
    }

    private void print(String line) {
        if (!output.isJson()) {
            spec.commandLine().getOut().println(line);
        }
    }
}
