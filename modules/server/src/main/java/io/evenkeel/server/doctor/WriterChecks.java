package io.evenkeel.server.doctor;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.data.KnownQueue;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.Plural;
import io.evenkeel.core.text.ReportTimes;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.definition.IndexGroup;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.writer.WriterSetup;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.WriteFailure;
import io.evenkeel.writer.apply.CopyStatus;
import io.evenkeel.writer.checkpoint.Inspector;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.lag.QueueReader;
import io.evenkeel.writer.rejected.RejectedWrites;
import io.evenkeel.writer.restore.SnapshotAges;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Checks that each queued index is complete in both clusters, and that a writer is consuming its topic. */
record WriterChecks(EvenkeelConfig config, KafkaAccess kafka) {

    /**
     * Returns one group of checks per queued index and cluster, so that a dead cluster does not hide the findings about
     * the other cluster.
     */
    Map<String, Callable<List<Finding>>> groups() {
        var groups = new LinkedHashMap<String, Callable<List<Finding>>>();
        config.writes()
                .indices()
                .stream()
                .flatMap(index -> index.copies().stream())
                .forEach(copy -> groups.put(copy.id(), () -> inspect(copy)));
        if (!groups.isEmpty()) {
            groups.put("dead letters", this::deadLetters);
            groups.put("snapshots", this::snapshots);
        }
        return groups;
    }

    private List<Finding> inspect(QueuedCopy copy) throws InterruptedException {
        var settings = WriterSetup.forWriter(config);
        try (var clients = kafka.openWriter(settings)) {
            if (!clients.exists(settings.topics().writeCheckpoints())) {
                return List.of(noWriter(copy));
            }
            long lag = new Inspector(clients, copy).inspect().lag();
            if (!clients.hasConsumer(copy)) {
                return List.of(noWriter(copy));
            }
            var reading = new KnownQueue(new QueueReader(clients).read(copy), Instant.now());
            return List.of(findProblem(copy, reading).orElseGet(() -> Finding.ok(lag + " writes behind")),
                    checkMapping(clients, copy));
        } catch (ClusterException blocked) {
            boolean needsRestore = WriteFailure.of(blocked).kind() == WriteFailure.Kind.NEEDS_RESTORE;
            return List.of(Finding.failed(WriteFailure.of(blocked).describe(),
                    needsRestore ? CommandLine.of(new Remedy.Restore(copy.cluster())) : null));
        }
    }

    private static Finding checkMapping(WriterClients clients, QueuedCopy copy) throws ClusterException {
        boolean isDynamic = false;
        for (var index : IndexGroup.read(clients.cluster(copy.cluster()), copy.index().name()).values()) {
            isDynamic |= IndexGroup.isDynamic(index.readMapping());
        }
        return Finding.warning(copy.id()
                + " has a dynamic mapping. Each cluster takes the type of a new field from the first value that it gets, so the types can differ",
                "map all fields, and set \"dynamic\": \"strict\" or false in both clusters").when(isDynamic);
    }

    private static Optional<Finding> findProblem(QueuedCopy copy, KnownQueue known) {
        String verify = CommandLine.of(new Remedy.Compare(copy.index().service(), copy.index().name()));
        var limit = Collections.min(List.of(copy.index().maxLag(), CopyStatus.STALL_PAGES_AFTER));
        return known.lag()
                .filter(lag -> lag.compareTo(limit) > 0)
                .map(lag -> Finding.failed("a write has waited for " + ReportTimes.length(lag),
                        "if the alert WritesStopped names a document, correct what its reason says. Otherwise the writer is catching up"))
                .or(() -> Optional.ofNullable(known.reading().comparison())
                        .flatMap(QueueReading.Comparison::describeWrong)
                        .map(wrong -> Finding.failed(wrong, verify)))
                .or(() -> Optional.ofNullable(known.reading().problem())
                        .map(problem -> Finding.warning(problem, verify)));
    }

    private static Finding noWriter(QueuedCopy copy) {
        return Finding.failed("no writer applies " + copy.index().topic(), "evenkeel writer --config FILE");
    }

    private List<Finding> snapshots() throws InterruptedException {
        var settings = WriterSetup.forReading(config);
        var findings = new ArrayList<>(List.of(Finding.OK));
        try (var clients = kafka.openWriter(settings)) {
            if (clients.exists(settings.topics().writeCheckpoints())) {
                new SnapshotAges(clients).check(settings.indices(), Instant.now())
                        .stream()
                        .filter(problem -> problem.status() == Alert.Status.FIRING)
                        .forEach(problem -> findings
                                .add(Finding.warning(problem.title() + ": " + String.join("; ", problem.lines()),
                                        "take a snapshot of either cluster, and schedule more")));
            }
        }
        return findings;
    }

    private List<Finding> deadLetters() throws InterruptedException {
        Map<QueuedCopy, Long> counts;
        try (var clients = kafka.openWriter(WriterSetup.forWriter(config))) {
            counts = new RejectedWrites(clients).countSince(Instant.now().minus(Duration.ofDays(1)));
        }
        var findings = new ArrayList<>(List.of(Finding.OK));
        counts.forEach((copy, count) -> findings
                .add(Finding.warning(copy.id() + " has rejected " + Plural.of(count, "write") + " in the last 24 h",
                        CommandLine.of(new Remedy.ListDeadLetters(copy.index().name())))));
        return findings;
    }
}
