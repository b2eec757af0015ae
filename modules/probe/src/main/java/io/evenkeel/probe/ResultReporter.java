package io.evenkeel.probe;

import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.policy.HealthDefaults;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult.ClusterProbed;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.NodeReported;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.ProbeResult.Purpose;
import io.evenkeel.core.probe.ProbeResult.Timing;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.probe.node.Baselines;
import io.evenkeel.probe.reliability.IsolationDetector;
import io.evenkeel.probe.reliability.PauseDetector;
import io.evenkeel.probe.schedule.ResultOutbox;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs probes, measures their latency, numbers the results and passes them to the outbox.
 *
 * <p>
 * A problem of the agent must never count as a failure of its target. A result is therefore discarded or marked as
 * unreliable if the agent was paused during the probe, and a failure is marked as unreliable if
 * {@link IsolationDetector} suspects the agent. The results of a target enter the outbox in the order of their numbers.
 * Thread-safe.
 */
final class ResultReporter {

    private static final Logger LOG = LoggerFactory.getLogger(ResultReporter.class);

    /** Failure reasons which imply that the node did respond. */
    private static final Set<FailureReason> RESPONSES =
            EnumSet.of(FailureReason.DISK, FailureReason.SLOW, FailureReason.OVERLOADED);

    private static final long RELIABLE_AFTER_NANOS = Duration.ofSeconds(5).toNanos();

    /**
     * Maximum number of consecutive results per target that are discarded because of pauses. More than this means that
     * the agent is starved, which the HEALTH application must know.
     */
    private static final int MAX_DISCARDED = 2;

    private final Vantage vantage;
    private final String agent;
    private final String bootId = UUID.randomUUID().toString();
    private final ResultOutbox outbox;
    private final IsolationDetector isolation;
    private final PauseDetector pauses;
    private final LongSupplier nanoTime;
    private final AtomicBoolean isUnreliable = new AtomicBoolean();
    private volatile long unreliableAt;
    // The sequence number of each target's last result. It is kept when a target is removed, so that a target that
    // returns continues its sequence within this boot ID.
    private final Map<String, AtomicLong> counters = new ConcurrentHashMap<>();
    private final Map<String, Integer> discarded = new ConcurrentHashMap<>();
    private final Object numbering = new Object();
    private final Baselines baselines = new Baselines();
    private final AtomicLong probes = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();

    /**
     * Creates a reporter with a new boot ID.
     *
     * @param nanoTime the agent's monotonic clock. The other arguments must use the same clock
     */
    ResultReporter(Vantage vantage, String agent, ResultOutbox outbox, IsolationDetector isolation,
            PauseDetector pauses, LongSupplier nanoTime) {
        this.vantage = vantage;
        this.agent = agent;
        this.outbox = outbox;
        this.isolation = isolation;
        this.pauses = pauses;
        this.nanoTime = nanoTime;
    }

    String agent() {
        return agent;
    }

    String bootId() {
        return bootId;
    }

    long probes() {
        return probes.get();
    }

    long failures() {
        return failures.get();
    }

    /**
     * The start and end of a probe, in nanoseconds on the monotonic clock.
     *
     * @param late how long after its scheduled time the probe started
     */
    record Span(long began, long ended, Duration late) {
        Duration latency() {
            return Duration.ofNanos(ended - began);
        }

        Timing timing(Duration age, Duration interval) {
            return new Timing(latency(), age, interval, late);
        }
    }

    /**
     * Probes a node and reports the result.
     *
     * @param late how long after its scheduled time the probe starts
     * @return the reported outcome. It may be worse than the probe's own outcome, because a slow response is a failure
     */
    Outcome probeNode(NodeTarget target, ClusterSettings cluster, Purpose purpose, Duration late,
            Supplier<Outcome> probe) {
        long began = nanoTime.getAsLong();
        var found = probe.get();
        var span = new Span(began, nanoTime.getAsLong(), late);
        var stopped = pauses.within(span.began(), span.ended());
        // Only scheduled probes are compared with the node's normal latency. Probes that confirm a failure open a new
        // connection, which takes longer.
        var outcome = purpose == Purpose.SCHEDULED
                ? baselines.check(target, found, span.latency().minus(stopped), span.ended())
                : found;
        boolean healthy = outcome instanceof Outcome.Success;
        String key = target.node().toString();
        var pace = cluster.pace();
        if (discards(key, pace, healthy, span)) {
            return outcome;
        }
        recordForIsolation(key, cluster, pace, !responded(outcome), span);
        LOG.atDebug()
                .setMessage("node probed")
                .addKeyValue("node", target.node())
                .addKeyValue("purpose", purpose)
                .addKeyValue("outcome", outcome)
                .log();
        // A confirmation and a scheduled probe may finish at the same time. Their results must be sent in the order of
        // their sequence numbers.
        synchronized (numbering) {
            var source = count(key, healthy, unreliableReason(cluster, pace, healthy, stopped));
            outbox.offer(span.ended(), age -> new NodeProbed(target.node(), target.incarnation(), source, purpose,
                    outcome, span.timing(age, pace.interval())));
        }
        return outcome;
    }

    /**
     * Probes a cluster and reports the result.
     *
     * @param late how long after its scheduled time the probe starts
     */
    ClusterView probeCluster(ClusterSettings cluster, Purpose purpose, Duration late, Supplier<ClusterView> probe) {
        long began = nanoTime.getAsLong();
        var found = probe.get();
        var span = new Span(began, nanoTime.getAsLong(), late);
        var stopped = pauses.within(span.began(), span.ended());
        String key = cluster.cluster().value();
        // Drop the search samples if the agent was paused, because even a short pause makes a search look slow.
        var view = stopped.isZero() ? found : found.with(List.of());
        if (discards(key, cluster.pace(), view.healthy(), span)) {
            return view;
        }
        recordForIsolation(key, cluster, cluster.pace(), view.nodesAnswered() == 0, span);
        if (view.nodesAnswered() == 0) {
            isolation.recordSilence(key);
        }
        LOG.atDebug()
                .setMessage("cluster probed")
                .addKeyValue("cluster", cluster.cluster())
                .addKeyValue("view", view)
                .log();
        synchronized (numbering) {
            var source = count(key, view.healthy(), unreliableReason(cluster, cluster.pace(), view.healthy(), stopped));
            outbox.offer(span.ended(), age -> new ClusterProbed(cluster.cluster(), source, purpose, view,
                    span.timing(age, cluster.pace().clusterInterval())));
        }
        return view;
    }

    /** Reports the node on this host. These reports are not probe results, so they have their own sequence. */
    void reportLocalNode(NodeTarget target, Outcome outcome, Duration interval, Span span) {
        var source = source("local node " + target.node(), null);
        outbox.offer(span.ended(), age -> new NodeReported(target.node(), target.incarnation(), source, outcome,
                span.timing(age, interval)));
    }

    /** Whether the node responded, healthy or not. */
    static boolean responded(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Success _ -> true;
            case Outcome.Failure(var reason, _) -> RESPONSES.contains(reason);
        };
    }

    private void recordForIsolation(String target, ClusterSettings cluster, ProbePace pace, boolean failing,
            Span span) {
        isolation.record(target, cluster.cluster().value(), failing, pace.interval(), span.ended());
    }

    /**
     * Returns whether to discard a probe result because the agent was paused or started the probe late. Publishing the
     * result would cost the vantage point its votes in the HEALTH application.
     */
    private boolean discards(String target, ProbePace pace, boolean healthy, Span span) {
        if (span.late().compareTo(HealthDefaults.MAX_LATENESS) <= 0
                && !isSpoiled(pace, healthy, pauses.within(span.began(), span.ended()))) {
            discarded.remove(target);
            return false;
        }
        return discarded.merge(target, 1, Integer::sum) <= MAX_DISCARDED;
    }

    /**
     * Returns whether a pause of the agent invalidates a probe result. A pause longer than {@code MAX_LATENESS} always
     * does. A failure is also invalid after a pause longer than the probe timeout, because the pause may have caused
     * it.
     */
    private static boolean isSpoiled(ProbePace pace, boolean healthy, Duration stopped) {
        boolean shortTimeout = pace.timeout().compareTo(HealthDefaults.MAX_LATENESS) < 0;
        return stopped.compareTo(!healthy && shortTimeout ? pace.timeout() : HealthDefaults.MAX_LATENESS) > 0;
    }

    private @Nullable String unreliableReason(ClusterSettings cluster, ProbePace pace, boolean healthy,
            Duration stopped) {
        if (isSpoiled(pace, healthy, stopped)) {
            return String.format(Locale.ROOT, "was stopped for %.1f s", stopped.toMillis() / 1000.0);
        }
        return healthy ? null : isolation.reason(cluster.cluster().value());
    }

    private ProbeSource count(String target, boolean healthy, @Nullable String unreliableReason) {
        probes.incrementAndGet();
        if (!healthy) {
            failures.incrementAndGet();
        }
        logReliability(healthy, unreliableReason);
        return source(target, unreliableReason);
    }

    /**
     * Logs once when the agent starts to mark its probe results as unreliable, and once when it stops. The second
     * message needs a healthy result at least 5 s after the last unreliable one. Otherwise the results of several
     * clusters, or of probes that started before a pause, would make the log flap.
     */
    private void logReliability(boolean healthy, @Nullable String unreliableReason) {
        if (unreliableReason != null) {
            unreliableAt = nanoTime.getAsLong();
            if (isUnreliable.compareAndSet(false, true)) {
                LOG.atWarn()
                        .setMessage("agent marks its results as unreliable")
                        .addKeyValue("reason", unreliableReason)
                        .log();
            }
        } else if (healthy && isUnreliable.get() && nanoTime.getAsLong() - unreliableAt > RELIABLE_AFTER_NANOS
                && isUnreliable.compareAndSet(true, false)) {
            LOG.atInfo().setMessage("agent's results are no longer unreliable").log();
        }
    }

    private ProbeSource source(String target, @Nullable String unreliableReason) {
        long counter = counters.computeIfAbsent(target, _ -> new AtomicLong()).incrementAndGet();
        return new ProbeSource(vantage.name(), vantage.zone(), agent, bootId, counter, unreliableReason);
    }
}
