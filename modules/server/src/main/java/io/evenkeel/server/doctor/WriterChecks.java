package io.evenkeel.server.doctor;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.writer.WriterSetup;
import io.evenkeel.writer.IndexCopy;
import io.evenkeel.writer.Obstacle;
import io.evenkeel.writer.ObstacleException;
import io.evenkeel.writer.apply.RejectedWrites;
import io.evenkeel.writer.checkpoint.Inspector;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.restore.SnapshotAges;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;

/** Whether each queued index is complete in both clusters, and a writer applies its topic. */
record WriterChecks(EvenkeelConfig config) {

    /** One group for each copy, so that a dead cluster hides nothing about the other one. */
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

    private List<Finding> inspect(IndexCopy copy) throws InterruptedException, ExecutionException {
        var settings = copy.hasOwnGroup() ? WriterSetup.forWriter(config) : WriterSetup.forReading(config);
        try (var clients = new WriterClients(settings);
                var admin = Admin.create(settings.kafka().admin("evenkeel-doctor"))) {
            if (!exists(admin, settings.topics().writeCheckpoints())) {
                return List.of(noWriter(copy));
            }
            long lag = new Inspector(clients, copy).inspect().lag();
            return List.of(PipelineChecks.members(admin, copy.group()).isEmpty()
                    ? noWriter(copy)
                    : Finding.ok(lag + " writes behind"));
        } catch (ObstacleException blocked) {
            boolean needsRestore = blocked.obstacle().kind() == Obstacle.Kind.NEEDS_RESTORE;
            return List.of(Finding.failed((needsRestore ? "needs restore: " : "") + blocked.getMessage(),
                    needsRestore ? CommandLine.of(new Remedy.Restore(copy.cluster())) : null));
        }
    }

    private static boolean exists(Admin admin, TopicSpec<?> topic) throws InterruptedException {
        return KafkaFailures.await(admin.listTopics().names()).contains(topic.name());
    }

    private static Finding noWriter(IndexCopy copy) {
        return copy.hasOwnGroup()
                ? Finding.failed("no writer applies " + copy.index().topic(), "evenkeel writer --config FILE")
                : Finding.failed("group " + copy.group() + " has no member, or run was never started", null);
    }

    private List<Finding> snapshots() throws InterruptedException {
        var settings = WriterSetup.forReading(config);
        var findings = new ArrayList<>(List.of(Finding.OK));
        try (var clients = new WriterClients(settings);
                var admin = Admin.create(settings.kafka().admin("evenkeel-doctor"))) {
            if (exists(admin, settings.topics().writeCheckpoints())) {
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

    private List<Finding> deadLetters() {
        var findings = new ArrayList<>(List.of(Finding.OK));
        new RejectedWrites(WriterSetup.forWriter(config)).summarize()
                .forEach((copy, letters) -> findings.add(Finding.warning(
                        copy.id() + " has " + letters.count() + " dead letters, such as: " + letters.example(),
                        "correct the producer. Or correct the mapping, then: "
                                + CommandLine.of(new Remedy.ReplayWrites(copy.cluster(), copy.index().name())))));
        return findings;
    }
}
