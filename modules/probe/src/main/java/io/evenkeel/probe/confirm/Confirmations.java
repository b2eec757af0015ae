package io.evenkeel.probe.confirm;

import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.confirmation.Cadence;
import io.evenkeel.core.confirmation.ConfirmationRound;
import io.evenkeel.core.confirmation.ConfirmationSchedule;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.probe.http.ProbeHttp;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Confirms the first failure of a target by probing it again over new connections.
 *
 * <p>
 * The extra probes run after 0, 250 and 500 ms if the connection was refused or reset, and otherwise after 1, 2 and 3
 * s. They stop at the first success. A target is also probed when its idle connection is dropped, because that may be
 * the first sign that the node is dead: the kernel closes the connections of a dead process immediately. The drop
 * itself is no failure, because load balancers and proxies close idle connections too. See
 * {@link ConfirmationSchedule}. Thread-safe.
 */
public final class Confirmations implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Confirmations.class);

    /**
     * Maximum number of concurrent probes that confirm a refused or reset connection, which limits the load when a
     * whole zone fails. The limit can be high, because a refused connection takes about a millisecond.
     */
    private static final int MAX_PROMPT = 512;

    /**
     * Maximum number of concurrent probes that confirm other failures, such as timeouts. It is lower than
     * {@link #MAX_PROMPT}, because each of these probes may run until its timeout.
     */
    private static final int MAX_RELAXED = 128;

    private final ProbeHttp http;
    private final Map<String, ConfirmedTarget> targets = new ConcurrentHashMap<>();
    private final Semaphore prompt = new Semaphore(MAX_PROMPT);
    private final Semaphore relaxed = new Semaphore(MAX_RELAXED);
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("confirmation-", 0).factory());

    /**
     * Creates an instance without targets.
     *
     * @param http the client of the scheduled probes, which reports dropped connections
     */
    public Confirmations(ProbeHttp http) {
        this.http = http;
    }

    /**
     * Registers or updates a node whose failures are to be confirmed, and watches its idle connection.
     *
     * @param interval the time between the node's scheduled probes
     * @param reprobe probes the node over a new connection. It may block
     */
    public void put(NodeTarget target, Duration interval, Supplier<Outcome> reprobe) {
        targets.compute(target.node().toString(), (_, known) -> {
            if (known != null && known.isSame(target)) {
                known.reprobeBy(reprobe);
                return known;
            }
            if (known != null) {
                unwatch(known);
            }
            var fresh = new ConfirmedTarget(target, interval, reprobe, this::dropped);
            http.watch(fresh.url(), fresh.whenDropped());
            return fresh;
        });
    }

    /**
     * Removes a target.
     *
     * @param key the target key, {@code cluster/node}
     */
    public void remove(String key) {
        var known = targets.remove(key);
        if (known != null) {
            unwatch(known);
        }
    }

    private void unwatch(ConfirmedTarget target) {
        target.remove();
        http.unwatch(target.url(), target.whenDropped());
    }

    /** Records the result of a scheduled probe, and starts confirming it if it is a first failure. Does not block. */
    public void afterScheduledProbe(NodeTarget probed, Outcome outcome) {
        var target = targets.get(probed.node().toString());
        if (target == null || !target.isSame(probed)) {
            return;
        }
        switch (outcome) {
            case Outcome.Success _ -> target.succeeded();
            case Outcome.Failure failure -> startRound(target, target.failed(failure, System.nanoTime()));
        }
    }

    @Override
    public void close() {
        targets.values().forEach(this::unwatch);
        threads.shutdownNow();
    }

    private void startRound(ConfirmedTarget target, @Nullable ConfirmationRound round) {
        if (round != null) {
            start(() -> run(target, round));
        }
    }

    private void start(Runnable task) {
        try {
            threads.execute(task);
        } catch (RejectedExecutionException _) {
            LOG.atDebug().setMessage("failure confirmation skipped because the agent is stopping").log();
        }
    }

    private void run(ConfirmedTarget target, ConfirmationRound round) {
        boolean healthy = false;
        try {
            healthy = confirm(target, round);
        } catch (InterruptedException _) {
            LOG.atDebug().setMessage("confirmation stopped").log();
        } catch (RuntimeException e) {
            if (!threads.isShutdown() && !target.removed()) {
                LOG.atError()
                        .setMessage("agent failed to confirm a failure")
                        .setCause(e)
                        .addKeyValue("url", target.url())
                        .log();
            }
        } finally {
            target.roundEnded(healthy);
        }
    }

    /** Runs a round of confirmations, and returns whether the last probe succeeded. */
    private boolean confirm(ConfirmedTarget target, ConfirmationRound round) throws InterruptedException {
        while (!round.isFinished() && (!round.isStarted() || target.stillFailing())) {
            Thread.sleep(Duration.ofNanos(round.nextAt() - System.nanoTime()));
            long beganAt = System.nanoTime();
            if (!(reprobe(target, round.cadence()) instanceof Outcome.Failure failure)) {
                if (round.hasNoFailure()) {
                    target.falseAlarm(System.nanoTime());
                }
                return true;
            }
            round.failed(failure.reason(), beganAt, System.nanoTime());
            target.confirmed(round.cadence());
        }
        return false;
    }

    private Outcome reprobe(ConfirmedTarget target, Cadence cadence) throws InterruptedException {
        var places = cadence == Cadence.PROMPT ? prompt : relaxed;
        places.acquire();
        try {
            return target.reprobe();
        } finally {
            places.release();
        }
    }

    private void dropped(ConfirmedTarget target) {
        LOG.atDebug().setMessage("idle connection dropped").addKeyValue("url", target.url()).log();
        startRound(target, target.dropped(System.nanoTime()));
    }
}
