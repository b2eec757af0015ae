package io.evenkeel.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.admin.testing.InMemoryLog;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertInput;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.AlertRules;
import io.evenkeel.core.alert.AlertState;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.decision.state.Freeze;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterStatus;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.notification.NotificationPolicy;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideKeys;
import io.evenkeel.core.operator.OverrideRelease;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.core.testing.SampleAlerts;
import io.evenkeel.events.Partitioning;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.topology.run.Changelogs;
import io.evenkeel.topology.state.StoredTables;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

class StateRecoveryTest {

    private static final Topics TOPICS = new Topics();
    private static final TopicSpec<byte[]> CHANGELOG = Changelogs.decision(TOPICS);
    private static final ClusterId PRIMARY = new ClusterId("primary");
    private static final Alert TRIPPED = SampleAlerts.of(AlertName.CIRCUIT_BREAKER_TRIPPED);
    private static final PolicySet POLICIES =
            new PolicySet(HealthPolicy.defaults("r1"), new TreeMap<>(), DecisionPolicy.defaults("r1", List.of()));

    private Instant now = TRIPPED.since().plus(Duration.ofHours(1));
    private final InMemoryLog log = new InMemoryLog(() -> now);
    private final FleetView fleet = log.view(PRIMARY.value());
    private final MockProducer<String, Object> kafka =
            new MockProducer<>(true, null, new StringSerializer(), (_, _) -> new byte[0]);
    private final EventPublisher publisher = new EventPublisher(() -> kafka);
    private final StateRecovery recovery = new StateRecovery(fleet, log, publisher);

    @Test
    void aTombstoneOnAHoldOfEverythingDisarmsAndBringsTheHoldBack() {
        var hold = followedHold(Subject.everything());
        now = now.plusSeconds(60);
        log.publishTombstone(hold.key());

        checkOverrides();

        assertThat(fleet.overrides().all()).extracting(OperatorOverride::key)
                .containsExactly(hold.key(), OverrideKeys.AFTER_LOSS);
        assertThat(fleet.overrides().all().getFirst()).isEqualTo(hold.withTimes(now, hold.terms().expiry()));
        recovery.checkOverrides();
        assertThat(kafka.history()).as("the copies agree again").isEmpty();
    }

    @Test
    void anOverrideThatAPersonHasJustEndedIsNotLost() {
        log.release(new OverrideRelease(followedHold(Subject.everything()).key(), Author.typed("ann"),
                "the image is fixed"));
        log.publishTombstone(followedHold(Subject.parse("primary")).key());

        checkOverrides();

        assertThat(fleet.overrides().all()).isEmpty();
    }

    @Test
    void aTombstoneOnAnExpiredHoldOfEverythingIsNoLoss() {
        var hold = followedHold(Subject.everything());
        now = hold.expiresAt().orElseThrow();
        log.publishTombstone(hold.key());

        checkOverrides();

        assertThat(fleet.overrides().all()).isEmpty();
    }

    @Test
    void aLossThatAnOperatorHasConfirmedDoesNotDisarmAgain() {
        var firstLoss = now;
        log.release(new OverrideRelease(OverrideKeys.AFTER_LOSS, Author.typed("ann"), "the holds are set again"));

        recovery.disarmOnceSince(firstLoss, "the data directory was empty");
        assertThat(kafka.history()).isEmpty();

        recovery.disarmOnceSince(firstLoss.plusSeconds(60), "the data directory was empty again");
        assertThat(kafka.history()).hasSize(1);
    }

    @Test
    void anAlertWhoseResolutionWasLostIsResolvedOnceItHasSettled() {
        log.publish(TOPICS.alerts(), SampleAlerts.failed());

        repeatAlerts();
        assertThat(fleet.alerts()).as("ALERT's state may not be visible yet").hasSize(1);

        now = now.plusSeconds(60);
        repeatAlerts();
        assertThat(fleet.alerts()).isEmpty();
    }

    @Test
    void aFiringAlertThatItsTopicHasLostIsPublishedAgainOnlyOnce() {
        var state = new AlertState(Partitioning.SPREAD::forCluster);
        var problem = RunProblems.overridesLost("test");
        AlertRules.apply(state, NotificationPolicy.oneRoute().forAlerts(), new AlertInput.Reported(problem), now);
        StoredTables.save(state.tables(),
                (key, value) -> log.append(Changelogs.alert(TOPICS), key, value, bytes -> bytes));
        now = now.plusSeconds(60);

        repeatAlerts();
        assertThat(fleet.alerts()).hasSize(1).isEqualTo(state.firing());

        now = now.plusSeconds(60);
        recovery.repeatAlerts();
        assertThat(kafka.history()).isEmpty();
    }

    @Test
    void theAlertOfATrippedCircuitBreakerStaysAlthoughAlertHasLostIt() {
        healthHasJudged(TRIPPED.since());
        log.publish(TOPICS.alerts(), TRIPPED);
        restoreDecision();
        now = now.plusSeconds(60);

        repeatAlerts();

        assertThat(fleet.alerts()).containsExactly(TRIPPED);
    }

    @Test
    void aTrippedCircuitBreakerIsRestoredFromItsAlert() {
        healthHasJudged(TRIPPED.since());
        log.publish(TOPICS.alerts(), TRIPPED);

        restoreDecision();

        assertThat(fleet.circuitBreaker()).contains(Freeze.circuitBreaker(TRIPPED.since()));
    }

    @Test
    void theCircuitBreakerIsAlsoRestoredIfEveryClusterHasJustChangedItsState() {
        healthHasJudged(now.minusSeconds(1));
        log.publish(TOPICS.alerts(), TRIPPED);

        restoreDecision();

        assertThat(fleet.circuitBreaker()).contains(Freeze.circuitBreaker(TRIPPED.since()));
    }

    @Test
    void anotherAlertTripsNoCircuitBreaker() {
        healthHasJudged(TRIPPED.since());
        log.publish(TOPICS.alerts(), SampleAlerts.failed());

        restoreDecision();

        assertThat(fleet.circuitBreaker()).isEmpty();
    }

    @Test
    void anAlertThatLagsBehindDoesNotUndoAResume() {
        healthHasJudged(TRIPPED.since());
        log.publish(TOPICS.alerts(), TRIPPED);
        store(state -> state.put(state.cluster(PRIMARY)));

        restoreDecision();

        assertThat(fleet.circuitBreaker()).isEmpty();
    }

    /** A hold that is on its topic, and in the state of DECISION. */
    private OperatorOverride followedHold(Subject subject) {
        var terms = new OperatorOverride.Terms("1", subject, Author.verified("ann"), "a bad image", now,
                Expiry.after(now, Optional.of(Duration.ofHours(1))));
        var hold = log.set(new OperatorOverride.Hold(terms, true));
        store(state -> state.put(hold));
        return hold;
    }

    private void store(Consumer<DecisionState> change) {
        var state = new DecisionState(Partitioning.SPREAD::forCluster);
        change.accept(state);
        StoredTables.save(state.tables(), (key, value) -> log.append(CHANGELOG, key, value, bytes -> bytes));
    }

    private void healthHasJudged(Instant since) {
        log.publish(TOPICS.healthProgress(), new HealthProgress(0, now));
        log.publish(TOPICS.clusterStates(), new ClusterStatus(PRIMARY, ClusterState.DEGRADED, since, 1, "nodes fail",
                Voters.count(Stream.of()), null, null));
    }

    private void checkOverrides() {
        recovery.checkOverrides();
        deliver();
    }

    private void repeatAlerts() {
        recovery.repeatAlerts();
        deliver();
    }

    private void restoreDecision() {
        recovery.restoreDecision(POLICIES, publisher);
        deliver();
    }

    private void deliver() {
        for (var sent : kafka.history()) {
            if (sent.topic().equals(CHANGELOG.name())) {
                log.append(CHANGELOG, sent.key(), (byte[]) sent.value(), bytes -> bytes);
            } else if (sent.value() instanceof Alert alert) {
                log.publish(TOPICS.alerts(), alert);
            } else {
                assertThat(sent.topic()).isEqualTo(TOPICS.overrides().name());
                log.set((OperatorOverride) sent.value());
            }
        }
        kafka.clear();
    }
}
