package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.data.Comparisons;
import io.evenkeel.core.data.DataVerdict;
import io.evenkeel.core.data.Strictness;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.state.Tables;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.integration.replication.WritingApplication.Lack;
import io.evenkeel.probe.data.DataProbe;
import io.evenkeel.probe.http.ClusterIdentity;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.replication.testing.Shop;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Feeds the real judge with the readings of a real agent and a real writer, and checks each verdict against the ledger
 * of a {@link WritingApplication}. The test plays HEALTH. Not thread-safe.
 */
final class VerdictWatch implements AutoCloseable {

    static final Duration MAX_LAG = Duration.ofSeconds(20);
    /** A change needs this long to pass a poll, a report and a reading on a busy host. */
    private static final Duration NOTICED_WITHIN = Duration.ofSeconds(6);
    private static final Duration READY_WITHIN = Duration.ofSeconds(20);

    private final Shop shop;
    private final ShopService service;
    private final WritingApplication application;
    private final ProbeHttp http = new ProbeHttp(Credentials.NONE, 2);
    private final Comparisons comparisons = new Comparisons(new Tables());
    private final Map<ClusterId, ClusterState> states =
            new HashMap<>(Map.of(PRIMARY, ClusterState.HEALTHY, STANDBY, ClusterState.HEALTHY));
    /** The first violation of each kind in each step. */
    private final Map<String, String> violations = new LinkedHashMap<>();
    private String step = "start";
    private Instant comparedAt = Instant.EPOCH;
    private @Nullable Instant refusedSince;
    private boolean isReady;

    VerdictWatch(Shop shop, ShopService service, WritingApplication application) {
        this.shop = shop;
        this.service = service;
        this.application = application;
    }

    void begin(String name) {
        step = name;
    }

    Map<String, String> violations() {
        return violations;
    }

    void note(ClusterId cluster, ClusterState state) {
        var now = Instant.now();
        comparisons.noteOutage(new ClusterTransition(cluster, requireNonNull(states.put(cluster, state)), state, now, 2,
                1, now, "", Voters.of(1, 1), List.of(), List.of(), "r1"));
    }

    void watch(Duration time) {
        var end = Instant.now().plus(time);
        watchUntil(() -> Instant.now().isAfter(end));
    }

    void watchUntilReady() {
        var end = Instant.now().plus(READY_WITHIN.multipliedBy(3));
        watchUntil(() -> isReady || Instant.now().isAfter(end));
        require(isReady, "not protected again", judge().detail());
    }

    void watchUntil(BooleanSupplier isDone) {
        await(step).atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofMillis(500)).pollInSameThread().until(() -> {
            read();
            check();
            return isDone.getAsBoolean();
        });
    }

    private void read() {
        var policy = service.policy();
        if (Instant.now().isAfter(comparedAt.plus(policy.checkInterval()))) {
            comparedAt = Instant.now();
            var clusters = TwoClusters.BOTH.stream()
                    .map(cluster -> new DataProbe.Cluster(cluster, http, ClusterIdentity.NEW,
                            () -> List.of(shop.url(cluster).toString())));
            comparisons.add(new DataProbe(policy, clusters.toList()).compare(comparedAt), null, Instant.now());
        }
        comparisons.add(service.read(STANDBY), Instant.now());
    }

    private DataVerdict judge() {
        return comparisons.about(service.policy(), STANDBY, Instant.now()).judge(Strictness.LEAVE_FAILED);
    }

    private void check() {
        if (states.get(STANDBY) != ClusterState.HEALTHY) {
            // Another gate blocks.
            isReady = false;
            refusedSince = null;
            return;
        }
        var now = Instant.now();
        var verdict = judge();
        var data = service.read(STANDBY).data();
        var lacks = application.findLacks();
        isReady = verdict.allowsMove();
        for (var lack : lacks) {
            String found = "%s lacks %d of %d documents, written in %d s: %s".formatted(lack.name(),
                    lack.missing().size(), lack.documents(), lack.seconds(), verdict.detail());
            require(!isReady || qualifies(lack, now), "ready without the data", found);
            if (isReady && data != null && data.flaws().isEmpty() && !lack.name().equals(WritingApplication.ITEMS)) {
                var claimed = data.lags()
                        .stream()
                        .map(ReplicatedData.Lag::writesAsOf)
                        .min(Comparator.naturalOrder())
                        .orElseThrow();
                require(lack.countBefore(claimed) == 0, "the complete time is not true", found);
            }
        }
        boolean isRefused = !isReady && lacks.stream().allMatch(VerdictWatch::clearlyQualifies);
        refusedSince = isRefused ? Objects.requireNonNullElse(refusedSince, now) : null;
        require(refusedSince == null || now.isBefore(refusedSince.plus(READY_WITHIN)), "refused with the data",
                verdict.detail());
    }

    private static boolean qualifies(Lack lack, Instant now) {
        if (lack.name().equals(WritingApplication.ITEMS)) {
            return lack.countBefore(now.minus(NOTICED_WITHIN)) <= lack.documents() / 100;
        }
        return lack.seconds() <= MAX_LAG.plus(NOTICED_WITHIN).toSeconds();
    }

    /** An index that has just replaced another one needs nearly all documents, however new they are. */
    private static boolean clearlyQualifies(Lack lack) {
        boolean isReplacement = lack.countBefore(lack.replacedAt().plus(MAX_LAG.multipliedBy(2))) > 0;
        return lack.seconds() <= MAX_LAG.toSeconds() / 4
                && (!isReplacement || lack.missing().size() <= lack.documents() / 200);
    }

    private void require(boolean holds, String kind, String detail) {
        if (!holds) {
            violations.putIfAbsent(step + ": " + kind, detail);
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
