package io.evenkeel.actions;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.FallbackAlias;
import io.evenkeel.core.decision.event.FallbackAlias.Wish;
import io.evenkeel.core.decision.event.ServicePhase;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.gate.StopSignals;
import io.evenkeel.core.facts.FallbackAliasReading;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.events.kafka.TopicReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FallbackAliasReconcilerTest {

    private static final ServiceId SEARCH = new ServiceId("search");
    private static final ClusterId PRIMARY = new ClusterId("primary");
    private static final ClusterId STANDBY = new ClusterId("standby");
    private static final Instant T0 = Instant.parse("2026-12-26T10:00:00Z");

    private static final Duration LIFETIME = Duration.ofMinutes(3);

    private final class Cluster implements FallbackAliasClient {

        private boolean hasAlias;
        private String canary = "first";
        private @Nullable CallResult readFailure;
        private @Nullable CallResult changeFailure;
        private @Nullable CallResult renewalFailure;
        private @Nullable Instant expiresAt;

        @Override
        public Found read() {
            return readFailure == null
                    ? new Seen(hasAlias, canary, expiresAt == null ? Expiry.NONE : Expiry.STORED)
                    : new Unread(readFailure);
        }

        @Override
        public CallResult set() {
            return change(true);
        }

        @Override
        public Validity readExpiry() {
            return new Checked(expiresAt != null && expiresAt.isBefore(now));
        }

        @Override
        public CallResult renew(Duration lifetime) {
            if (renewalFailure != null) {
                return renewalFailure;
            }
            expiresAt = now.plus(lifetime);
            return new CallResult.Done("renewed");
        }

        @Override
        public CallResult remove() {
            return change(false);
        }

        private CallResult change(boolean to) {
            if (changeFailure != null) {
                return changeFailure;
            }
            hasAlias = to;
            expiresAt = null;
            return new CallResult.Done("changed");
        }

        @Override
        public void close() {
            // It has no connection.
        }
    }

    private final Cluster cluster = new Cluster();
    private final ServiceStates states = new ServiceStates();
    private Instant now = T0;
    private boolean kafkaIsUp = true;
    private boolean isReportCurrent;
    private final Set<ClusterId> silent = new HashSet<>();
    private StopSignals signals;
    private FallbackAliasReconciler keeper;

    @TempDir
    Path home;

    @BeforeEach
    void start() {
        start(true);
    }

    private void start(boolean armedByFile) {
        signals = new StopSignals(this::nanos, armedByFile);
        keeper = new FallbackAliasReconciler(SEARCH, STANDBY, cluster,
                new FallbackAliasReconciler.Inputs(states, signals, HoldFile.in(home), this::nanos),
                new FallbackAliasReconciler.Renewals(LIFETIME, () -> isReportCurrent, silent));
        rounds(1);
    }

    private long nanos() {
        return Duration.between(T0, now).toNanos();
    }

    private void rounds(int count) {
        for (int round = 0; round < count; round++) {
            now = now.plus(FallbackAliasReconciler.PAUSE);
            if (kafkaIsUp) {
                signals.tick(now);
                signals.overridesComplete(nanos());
            }
            keeper.keep();
        }
    }

    /** After a check of the data that has just begun. */
    private void decide(Wish wish) {
        now = now.plusSeconds(1);
        publish(new FallbackAlias(STANDBY, wish, "because", now));
    }

    private void publish(FallbackAlias desired) {
        var status = new ServiceStatus(SEARCH, PRIMARY, new ServicePhase.Stable(), T0, 1).with(List.of(desired));
        states.read(new TopicReader.Entry<>(SEARCH.value(), status, 0, now));
    }

    private boolean hasAliasAfter(Wish wish) {
        decide(wish);
        rounds(1);
        return cluster.hasAlias;
    }

    private void setWithExpiry() {
        decide(Wish.SET);
        rounds(2);
        assertThat(cluster.expiresAt).isEqualTo(now.plus(LIFETIME));
    }

    /** Returns whether clients may fall back after twice the lifetime, in which DECISION keeps doing this. */
    private boolean isValidAfter(Runnable decision) {
        for (var end = now.plus(LIFETIME.multipliedBy(2)); now.isBefore(end);) {
            decision.run();
            rounds(1);
        }
        boolean isValid = cluster.expiresAt == null || cluster.expiresAt.isAfter(now);
        assertThat(cluster.hasAlias).as("clients that have fallen back still need the alias").isTrue();
        assertThat(report().reading().present()).isEqualTo(isValid);
        return isValid;
    }

    private void leave(@Nullable Instant confirmedAt) {
        publish(FallbackAlias.leave(STANDBY, "because").withConfirmedAt(confirmedAt));
    }

    private void outage(int rounds) {
        cluster.readFailure = new CallResult.NoResponse("timed out");
        rounds(rounds);
        cluster.readFailure = null;
        rounds(1);
    }

    private FallbackAliasReconciler.Report report() {
        return keeper.report().orElseThrow();
    }

    @Test
    void theFallbackAliasFollowsTheWishAndIsReported() {
        assertThat(hasAliasAfter(Wish.LEAVE)).isFalse();
        assertThat(hasAliasAfter(Wish.SET)).isTrue();
        assertThat(report().reading()).isEqualTo(new FallbackAliasReading(SEARCH, STANDBY, true, null));
        assertThat(hasAliasAfter(Wish.LEAVE)).isTrue();
        assertThat(hasAliasAfter(Wish.REMOVE)).isFalse();
        assertThat(report().reading().present()).isFalse();
    }

    @Test
    void theAliasExpiresUnlessItsDataIsConfirmed() {
        setWithExpiry();

        assertThat(isValidAfter(() -> decide(Wish.SET))).isTrue();
        assertThat(isValidAfter(() -> leave(null))).isFalse();
        assertThat(report().isStuck()).isFalse();
        assertThat(isValidAfter(() -> leave(now))).isTrue();
    }

    @Test
    void theDeathOfThePrimaryKeepsAValidAliasButBringsNoExpiredOneBack() {
        setWithExpiry();
        var lastCheck = now;

        assertThat(isValidAfter(() -> leave(lastCheck))).isTrue();
        assertThat(isValidAfter(() -> leave(null))).isFalse();
        assertThat(isValidAfter(() -> leave(lastCheck))).isFalse();
    }

    @Test
    void withoutKafkaTheReportOfTheWriterOrASilentPrimaryRenewsTheAlias() {
        setWithExpiry();
        kafkaIsUp = false;

        assertThat(isValidAfter(() -> silent.add(PRIMARY))).isTrue();
        assertThat(isValidAfter(silent::clear)).isFalse();
        assertThat(isValidAfter(() -> silent.add(PRIMARY))).isFalse();
        silent.clear();
        assertThat(isValidAfter(() -> isReportCurrent = true)).isTrue();
    }

    @Test
    void aClusterCountsAsSilentOnlyDuringItsOutage() {
        cluster.readFailure = new CallResult.NoResponse("timed out");
        rounds(4);
        assertThat(silent).containsExactly(STANDBY);

        outage(0);
        assertThat(silent).isEmpty();
    }

    @Test
    void anAliasThatWasSetByHandExpiresOnlyOnceEvenkeelWouldHaveSetIt() {
        cluster.hasAlias = true;

        assertThat(isValidAfter(() -> leave(now))).isTrue();
        assertThat(cluster.expiresAt).isNull();

        hasAliasAfter(Wish.SET);
        assertThat(cluster.expiresAt).isEqualTo(now.plus(LIFETIME));
    }

    @Test
    void anAliasWhoseExpiryCannotBeStoredStaysAndIsAProblem() {
        cluster.renewalFailure = new CallResult.Denied("403");

        assertThat(isValidAfter(() -> decide(Wish.SET))).isTrue();
        assertThat(report().isStuck()).isTrue();
        assertThat(report().reading().problem()).contains("never expires", "403");
    }

    @Test
    void aRenewalThatFailsIsAProblemBeforeTheAliasExpires() {
        setWithExpiry();
        cluster.renewalFailure = new CallResult.NoResponse("timed out");
        for (int round = 0; round < 12; round++) {
            hasAliasAfter(Wish.SET);
        }
        assertThat(report().isStuck()).isTrue();
        assertThat(report().reading().present()).isTrue();
        assertThat(isValidAfter(() -> decide(Wish.SET))).isFalse();

        cluster.renewalFailure = null;
        assertThat(isValidAfter(() -> decide(Wish.SET))).isTrue();
        assertThat(report().isStuck()).isFalse();
    }

    @Test
    void aClusterThatReturnsLosesItsAliasUntilItsDataIsCheckedAgain() {
        assertThat(hasAliasAfter(Wish.SET)).isTrue();

        outage(4);
        assertThat(cluster.hasAlias).isFalse();
        rounds(2);
        assertThat(cluster.hasAlias).as("the wish is current, but its check is from before").isFalse();

        assertThat(hasAliasAfter(Wish.SET)).isTrue();
    }

    @Test
    void anOldAliasIsRemovedWithoutKafkaAndHoweverManyAttemptsThatTakes() {
        cluster.hasAlias = true;
        kafkaIsUp = false;
        cluster.changeFailure = new CallResult.NoResponse("timed out");
        start(false);
        outage(4);

        cluster.changeFailure = null;
        rounds(1);

        assertThat(cluster.hasAlias).isFalse();
    }

    @Test
    void aRestoredCanaryLosesItsAlias() {
        assertThat(hasAliasAfter(Wish.SET)).isTrue();

        cluster.canary = "restored";
        rounds(3);

        assertThat(cluster.hasAlias).isFalse();
    }

    @Test
    void aRestartAPauseOrAFewFailedReadsRemoveNothing() {
        cluster.hasAlias = true;
        decide(Wish.REMOVE);
        now = now.plusSeconds(3600);

        start(true);
        outage(2);
        now = now.plusSeconds(3600);
        outage(1);

        assertThat(cluster.hasAlias).isTrue();
    }

    @Test
    void anOverloadedClusterKeepsItsFallbackAlias() {
        assertThat(hasAliasAfter(Wish.SET)).isTrue();
        cluster.readFailure = new CallResult.TryLater("429");
        rounds(10);
        assertThat(report().isStuck()).isFalse();

        cluster.readFailure = null;
        assertThat(hasAliasAfter(Wish.LEAVE)).isTrue();
    }

    @Test
    void aProcessThatHasLostKafkaDoesNotUndoTheChangesOfOthers() {
        assertThat(hasAliasAfter(Wish.SET)).isTrue();
        kafkaIsUp = false;
        rounds(1);
        cluster.hasAlias = false;
        rounds(1);
        assertThat(cluster.hasAlias).isFalse();

        decide(Wish.REMOVE);
        cluster.hasAlias = true;
        rounds(1);
        assertThat(cluster.hasAlias).isTrue();
    }

    @Test
    void theHoldFileStopsSettingButNotRemoving() throws IOException {
        Files.createFile(HoldFile.in(home).path());

        assertThat(hasAliasAfter(Wish.SET)).isFalse();
        assertThat(report().reading().problem()).startsWith("hold");
        cluster.hasAlias = true;
        assertThat(hasAliasAfter(Wish.REMOVE)).isFalse();
    }

    @Test
    void aProcessWhoseFileIsNotArmedOnlyRemoves() {
        start(false);

        assertThat(hasAliasAfter(Wish.SET)).isFalse();
        cluster.hasAlias = true;
        assertThat(hasAliasAfter(Wish.REMOVE)).isFalse();
    }

    @Test
    void aHoldStopsSettingBeforeDecisionHasReadIt() {
        signals.put(new OperatorOverride.Hold(new OperatorOverride.Terms("1", Subject.everything(),
                Author.verified("ann"), "deploy", now, Expiry.never()), false));

        assertThat(hasAliasAfter(Wish.SET)).isFalse();
    }

    @Test
    void aHoldOfTheServiceDoesNotStopSetting() {
        signals.put(new OperatorOverride.Hold(new OperatorOverride.Terms("1", Subject.of(SEARCH),
                Author.verified("ann"), "deploy", now, Expiry.never()), false));

        assertThat(hasAliasAfter(Wish.SET)).isTrue();
    }

    @Test
    void rejectedCredentialsAreAProblemOnlyIfTheFallbackAliasIsWanted() {
        cluster.readFailure = new CallResult.Denied("401");
        hasAliasAfter(Wish.REMOVE);
        assertThat(report()).isEqualTo(
                new FallbackAliasReconciler.Report(new FallbackAliasReading(SEARCH, STANDBY, null, "401"), false));

        hasAliasAfter(Wish.SET);
        assertThat(report().isStuck()).isTrue();
    }

    @Test
    void aChangeThatFailsTwiceIsAProblemUntilItWorks() {
        cluster.changeFailure = new CallResult.Denied("403");
        hasAliasAfter(Wish.SET);
        assertThat(report().isStuck()).isFalse();
        rounds(1);
        assertThat(report()).isEqualTo(
                new FallbackAliasReconciler.Report(new FallbackAliasReading(SEARCH, STANDBY, false, "403"), true));

        cluster.changeFailure = null;
        rounds(1);
        assertThat(report().isStuck()).isFalse();
    }
}
