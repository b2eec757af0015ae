package io.evenkeel.cli.writer;

import io.evenkeel.cli.ConfigOption;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.writer.WriterSetup;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.rejected.RejectedWrites;
import io.evenkeel.writer.repair.Repair;
import io.evenkeel.writer.repair.Repair.Source;
import io.evenkeel.writer.verify.Verifier;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The part of {@code compare} that handles queued indices. A failure of one index does not stop the others. */
record QueueComparison(EvenkeelConfig config, ConfigOption option, RepairOptions repair, boolean isFull,
        Progress progress) {

    /**
     * Compares each index between the clusters, and returns one row per index, even if a cluster request fails.
     *
     * @param indices the queued indices of one service. If the list is empty, Kafka is not contacted
     */
    List<CompareReport.Row> compare(List<QueuedIndex> indices) throws InterruptedException {
        var rows = new ArrayList<CompareReport.Row>();
        if (indices.isEmpty()) {
            return rows;
        }
        var source = repair.namedSource()
                .or(() -> repair.isWanted() ? readActive(indices.getFirst().service()) : Optional.empty());
        try (var clients = new WriterClients(WriterSetup.forRepair(config))) {
            for (var index : indices) {
                try {
                    WritesOptions.requireTopic(clients, index);
                    rows.add(compare(new Verifier(clients, index, progress), source.orElse(null)));
                } catch (ClusterException failed) {
                    rows.add(CompareReport.Row.failed(index.name(), failed.getMessage()));
                }
            }
        }
        return rows;
    }

    private CompareReport.Row compare(Verifier verifier, @Nullable Source source)
            throws ClusterException, InterruptedException {
        var index = verifier.topic().index();
        if (!repair.isWanted()) {
            var result = isFull ? verifier.compareAll().result() : verifier.sample();
            var notes = describeLimits(verifier);
            if (result.differing() > 0) {
                notes.add("To see how a repair would change them: "
                        + CommandLine.of(new Remedy.Repair(index.service(), index.name())));
            }
            return new CompareReport.Row(index.name(), result, null, notes, List.of(), null);
        }
        var prepared = new Repair(verifier, source, repair.deletes());
        var outcome = repair.isConfirmed() ? prepared.run() : prepared.plan();
        return new CompareReport.Row(index.name(), outcome.result(), null, describeLimits(verifier), outcome.plan(),
                repair.isConfirmed() ? outcome.repaired() : null);
    }

    /**
     * Returns the active cluster, or empty if Evenkeel does not currently know it. The repair plan mentions that where
     * it matters.
     */
    private Optional<Source> readActive(ServiceId service) {
        try (var session = option.openSession(config)) {
            return session.fleet()
                    .service(service)
                    .filter(status -> !status.isSwitching() && !session.fleet().age().isOld())
                    .map(status -> new Source(status.active(), false));
        } catch (RuntimeException unknown) {
            LoggerFactory.getLogger(QueueComparison.class)
                    .atDebug()
                    .setCause(unknown)
                    .log("the active cluster is unknown");
            return Optional.empty();
        }
    }

    private static List<String> describeLimits(Verifier verifier) throws InterruptedException {
        var clients = verifier.topic().clients();
        var index = verifier.topic().index();
        var notes = new ArrayList<>(WritesOptions.describeInFlight(clients, index));
        verifier.comparedSince()
                .ifPresent(since -> notes.add("Lines from before " + since
                        + " were NOT compared, because a cluster has deleted or closed old indices."));
        if (verifier.changesDocuments()) {
            notes.add("A pipeline or the mapping changes its documents, so the content was "
                    + (index.appends() ? "not compared." : "compared only where the versions differ."));
        }
        if (!Collections.disjoint(
                new RejectedWrites(clients).countSince(Instant.now().minus(index.retention())).keySet(),
                index.copies())) {
            notes.add("Both clusters may lack writes that they have rejected. See: "
                    + CommandLine.of(new Remedy.ListDeadLetters(index.name())));
        }
        return notes;
    }
}
