package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.data.Comparisons;
import io.evenkeel.core.data.DataVerdict;
import io.evenkeel.core.data.Strictness;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.state.Tables;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.probe.data.DataProbe;
import io.evenkeel.probe.http.ClusterIdentity;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.replication.testing.ClientJudge;
import io.evenkeel.replication.testing.Shop;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Feeds the real data gate with the readings of a real agent and a real writer, and lets a {@link ClientJudge} check
 * each verdict. The test plays HEALTH. Not thread-safe.
 */
final class VerdictWatch implements AutoCloseable {

    static final Duration MAX_LAG = Duration.ofSeconds(20);
    /** A change needs this long to pass a poll, a report and a reading on a busy host. */
    static final Duration NOTICED_WITHIN = Duration.ofSeconds(6);
    static final Duration REFRESHES_WITHIN = Duration.ofSeconds(2);
    private static final Duration READY_WITHIN = Duration.ofMinutes(1);

    private final Shop shop;
    private final ShopService service;
    private final WritingApplication application;
    private final ClientJudge judge;
    private final ProbeHttp http = new ProbeHttp(Credentials.NONE, 2);
    private final Comparisons comparisons = new Comparisons(new Tables());
    private final Map<ClusterId, ClusterState> states =
            new HashMap<>(Map.of(PRIMARY, ClusterState.HEALTHY, STANDBY, ClusterState.HEALTHY));
    private Instant comparedAt = Instant.EPOCH;

    VerdictWatch(Shop shop, ShopService service, WritingApplication application, ClientJudge judge) {
        this.shop = shop;
        this.service = service;
        this.application = application;
        this.judge = judge;
        judge.forgetCounts();
    }

    void note(ClusterId cluster, ClusterState state) {
        var now = Instant.now();
        comparisons.noteOutage(new ClusterTransition(cluster, requireNonNull(states.put(cluster, state)), state, now, 2,
                1, now, "", Voters.of(1, 1), List.of(), List.of(), "r1"));
        judge.noteSourceDown(states.get(PRIMARY) != ClusterState.HEALTHY);
    }

    void watch(Duration time) {
        var end = Instant.now().plus(time);
        if (time.isPositive()) {
            watchUntil(() -> Instant.now().isAfter(end));
        }
    }

    /** Waits for the strictest verdict. */
    void watchUntilReady() {
        var end = Instant.now().plus(READY_WITHIN);
        watchUntil(() -> decide(Strictness.SWITCH).allowsMove() || Instant.now().isAfter(end));
        var verdict = decide(Strictness.SWITCH);
        judge.require(verdict.allowsMove(), "not protected again", verdict.detail());
    }

    void watchUntil(BooleanSupplier isDone) {
        await().atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofMillis(700)).pollInSameThread().until(() -> {
            check(read());
            return isDone.getAsBoolean();
        });
    }

    private ReplicationReading read() {
        var policy = service.policy();
        if (Instant.now().isAfter(comparedAt.plus(policy.checkInterval()))) {
            comparedAt = Instant.now();
            var clusters = TwoClusters.BOTH.stream()
                    .map(cluster -> new DataProbe.Cluster(cluster, http, ClusterIdentity.NEW,
                            () -> List.of(shop.url(cluster).toString())));
            comparisons.add(new DataProbe(policy, clusters.toList()).compare(comparedAt), null, Instant.now());
        }
        var reading = service.read(STANDBY);
        comparisons.add(reading, Instant.now());
        return reading;
    }

    private DataVerdict decide(Strictness move) {
        return comparisons.about(service.policy(), STANDBY, Instant.now()).judge(move);
    }

    private void check(ReplicationReading reading) {
        if (states.get(STANDBY) == ClusterState.HEALTHY) {
            judge.check(Stream.of(Strictness.values()).collect(Collectors.toMap(move -> move, this::decide)),
                    reading.data(), application::searchStandby);
        } else {
            judge.skipCheck();
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
