package io.evenkeel.lab.scenario;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.drills.load.DrillClient;
import io.evenkeel.drills.load.Round;
import io.evenkeel.drills.load.ServiceAccess;
import io.evenkeel.drills.load.WriteKind;
import io.evenkeel.drills.stage.StageRunner;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.lab.PrimaryResets;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resets the connections of the primary during a scenario, and checks that a plain client then follows the traffic. If
 * the lab cannot reset connections, the scenario reports these checks as skipped.
 */
final class ResetChecks implements AutoCloseable {

    /** Longer than a scenario, so that its rewind and its replication also have to work during the resets. */
    private static final Duration TTL = Duration.ofHours(1);
    private static final Duration WITHIN = Duration.ofMinutes(2);
    /** Spans several resets. */
    private static final Duration STEADY = Duration.ofSeconds(6);
    /** The move of the traffic explains these alerts. */
    private static final Set<String> EXPECTED = Stream.of(AlertName.FAILOVER_INCOMPLETE, AlertName.SERVICE_UNPROTECTED,
            AlertName.WRITES_BLOCKED, AlertName.UNREPLICATED_WRITES).map(AlertName::label).collect(Collectors.toSet());

    private final Stage stage;
    private final Lab lab;
    private final Instant startedAt = Instant.now();
    private final Optional<PrimaryResets> resets;
    private final Optional<DrillClient> plain;

    ResetChecks(Stage stage) throws InterruptedException {
        this.stage = stage;
        lab = stage.lab();
        resets = start(stage);
        plain = resets.map(_ -> connect(false, Applications.access(lab.addresses())));
    }

    private static Optional<PrimaryResets> start(Stage stage) throws InterruptedException {
        try {
            return Optional.of(new PrimaryResets(stage.lab(), stage.lab().addresses().dns(), TTL));
        } catch (IOException impossible) {
            stage.skip("a plain client follows the traffic after a reset", String.valueOf(impossible.getMessage()));
            return Optional.empty();
        }
    }

    private DrillClient connect(boolean isEvenkeel, ServiceAccess access) {
        var plan = new DrillClient.Plan(isEvenkeel ? "Evenkeel's" : "plain", lab.addresses().serviceUrl(), isEvenkeel,
                WriteKind.REPLICATED, Indices.DRILL_INDEX, true);
        return new DrillClient(plan, access, "reset" + System.currentTimeMillis());
    }

    /** Waits until the plain client has connections to the primary. */
    void awaitConnected() throws InterruptedException {
        if (plain.isPresent()) {
            new StageRunner(_ -> {}, Duration.ofMillis(200), () -> {}).awaitNone("a plain client is served",
                    () -> plain.get().whyNotServed(STEADY), lab.pace().scale(WITHIN));
        }
    }

    /** Checks that the plain client uses the standby. The primary must hang or reject writes. */
    void awaitFollowed() throws InterruptedException {
        if (plain.isPresent()) {
            stage.await("a plain client writes to the standby, without a restart",
                    () -> plain.get().whyNotServed(STEADY).isEmpty(), WITHIN);
        }
    }

    /** Resumes the primary while the applications still write. A client that had stayed would prevent the rewind. */
    void awaitRewound() throws InterruptedException {
        if (plain.isPresent()) {
            stage.act("the primary returns", lab::restartPrimary);
            var healthyAt = Instant.now();
            awaitCaughtUp("the rewind has started by itself, and is complete");
            requireNoAlert(healthyAt);
        }
    }

    /** After a planned switch, whose write block is removed. */
    void judgeSwitch() throws InterruptedException {
        if (plain.isEmpty()) {
            return;
        }
        awaitCaughtUp("replication has reversed");
        var readBack = plain.get().readBack();
        stage.await("the standby has each write of the plain client", readBack::search, WITHIN);
        awaitFallback();
        requireNoAlert(startedAt);
    }

    /** This client has a wrong port for the standby, so each of its searches falls back to the primary. */
    private void awaitFallback() throws InterruptedException {
        var usual = Applications.access(lab.addresses());
        var closed = URI.create(lab.engine().scheme() + "://" + lab.standby().spec().host() + ":1");
        var access = new ServiceAccess(usual.primary(),
                new ServiceAccess.ClusterUrl(usual.standby().cluster(), closed, usual.standby().tls()),
                usual.resolver(), usual.authorization(), usual.kafka(), usual.timeField(), usual.staleDnsWindow());
        try (var client = connect(true, access)) {
            long wanted = STEADY.dividedBy(DrillClient.INTERVAL);
            stage.await("searches fall back during the resets",
                    () -> client.rounds().reversed().stream().takeWhile(Round::isFallback).count() >= wanted, WITHIN);
        }
    }

    private void awaitCaughtUp(String name) throws InterruptedException {
        new OperatorScenarios(stage).awaitSuccess(name, List.of("switch", LabPlan.SERVICE.value(), "--to",
                LabPlan.PRIMARY.value(), "--dry-run", "--reason", "lab"));
    }

    private void requireNoAlert(Instant since) {
        var alerts = lab.events()
                .all(Alert.class, since, alert -> alert.fires() && !EXPECTED.contains(alert.label(Labels.NAME)))
                .stream()
                .map(seen -> ((Alert) seen.event()).title())
                .toList();
        stage.require("the resets have caused no alert" + (alerts.isEmpty() ? "" : ": " + alerts), alerts::isEmpty);
    }

    @Override
    public void close() {
        plain.ifPresent(DrillClient::close);
        resets.ifPresent(PrimaryResets::close);
    }
}
