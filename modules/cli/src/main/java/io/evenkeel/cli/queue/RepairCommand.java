package io.evenkeel.cli.queue;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.cli.IndexNames;
import io.evenkeel.cli.compare.CompareReport;
import io.evenkeel.cli.compare.ComparisonOptions;
import io.evenkeel.cli.compare.QueueComparison;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.writer.ClusterPair;
import io.evenkeel.server.writer.WriterSetup;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.repair.Repair;
import io.evenkeel.writer.repair.Repair.Source;
import io.evenkeel.writer.verify.Verifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "repair", header = "Make the queued indices of both clusters equal", description = """
        Compares every document of the queued indices, and shows a plan that makes the clusters equal. It changes \
        nothing without --yes. Applications can keep writing.""", exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:no difference remains", " 1:the clusters differ, or too much was left out",
                " 2:wrong command line or configuration", " 4:a cluster or an index could not be compared"},
        footer = """
                evenkeel queue repair shop --index products
                evenkeel queue repair shop --from primary --delete --yes""")
final class RepairCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;
    @Parameters(paramLabel = "SERVICE", arity = "0..1",
            description = "a service with queued indices; default: the only service")
    private @Nullable String name;
    @Option(names = "--index", paramLabel = "NAME", split = ",",
            description = "a queued index or a pattern; default: all queued indices of the service")
    private List<String> indices = new ArrayList<>();
    @Option(names = "--from", paramLabel = "CLUSTER",
            description = "the cluster that has the correct data. The repair never writes to it; default: the topic, "
                    + "then the active cluster")
    private @Nullable String from;
    @Option(names = "--delete", description = "let the repair delete documents")
    private boolean deletes;
    @Option(names = "--yes", description = "carry out the plan; it is safe to interrupt and to repeat")
    private boolean confirmed;
    @Mixin
    private ComparisonOptions options = new ComparisonOptions();

    @Override
    public Integer call() throws JsonProcessingException {
        return options.run(this::repairService);
    }

    private CompareReport repairService(Progress progress) throws ClusterException, InterruptedException {
        var read = options.config().read();
        var service = options.selectService(read, name);
        var selected = options.selectIndices(service, IndexNames.parse(spec.commandLine(), "--index", indices));
        var queued = ComparisonOptions.findQueued(read, service, selected);
        options.require(!queued.isEmpty(),
                "a repair needs a queued index. Applications write directly to " + String.join(", ", selected));
        var source = findSource(read, service).orElse(null);
        try (var clusters =
                ClusterPair.of(service.primary(), service.standby(), id -> WriterSetup.manageAccess(read, id))) {
            var definitions = clusters.compareDefinitions(queued.stream().map(QueuedIndex::name).toList(),
                    id -> read.cluster(id).indexSettings());
            var rows = new QueueComparison(read, progress).run(queued, verifier -> repair(verifier, source));
            return CompareReport.of(clusters, definitions,
                    clusters.findUncopied(id -> read.cluster(id).indexSettings()), rows);
        }
    }

    private CompareReport.Row repair(Verifier verifier, @Nullable Source source)
            throws ClusterException, InterruptedException {
        var prepared = new Repair(verifier, source, deletes);
        var outcome = confirmed ? prepared.run() : prepared.plan();
        return new CompareReport.Row(verifier.topic().index().name(), outcome.result(), null,
                QueueComparison.describeLimits(verifier), outcome.plan(), confirmed ? outcome.repaired() : null);
    }

    /** Returns the cluster that {@code --from} names, and otherwise the active cluster. */
    private Optional<Source> findSource(EvenkeelConfig read, Service service) {
        if (from == null) {
            return readActive(read, service.id());
        }
        options.require(from.equals(service.primary().value()) || from.equals(service.standby().value()),
                "--from must be " + service.primary() + " or " + service.standby() + ", was '" + from + "'");
        return Optional.of(new Source(new ClusterId(from), true));
    }

    /**
     * Returns the active cluster, or empty if Evenkeel does not currently know it. The repair plan mentions that where
     * it matters.
     */
    private Optional<Source> readActive(EvenkeelConfig read, ServiceId service) {
        try (var session = options.config().openSession(read)) {
            var status = session.fleet().service(service).orElse(null);
            if (status == null || status.isSwitching() || session.fleet().age().isOld()) {
                return Optional.empty();
            }
            return Optional.of(new Source(status.active(), false));
        } catch (RuntimeException unknown) {
            LoggerFactory.getLogger(RepairCommand.class)
                    .atDebug()
                    .setCause(unknown)
                    .log("the active cluster is unknown");
            return Optional.empty();
        }
    }
}
