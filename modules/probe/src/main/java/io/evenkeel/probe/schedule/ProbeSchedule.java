package io.evenkeel.probe.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs each target's probe at a fixed rate. A hash of target and vantage spreads the starts over the interval, so
 * neither all targets nor all vantages probe at the same moment. Probes of one target never overlap: while one is
 * running, the next is skipped and counted. For many threads.
 */
public final class ProbeSchedule implements AutoCloseable {

    /**
     * New targets that start in a second. The agent's code is slow until it is compiled, and the nodes' may be, too.
     */
    static final int STARTS_PER_SECOND = 500;

    /** Cost of a first probe over TLS, so 100 of them start in a second: a handshake takes 10 ms of a core at first. */
    public static final int HANDSHAKE = 5;

    private static final Logger LOG = LoggerFactory.getLogger(ProbeSchedule.class);
    private static final long LOG_EVERY_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long NANOS_PER_START = Duration.ofSeconds(1).dividedBy(STARTS_PER_SECOND).toNanos();

    private final String vantage;
    private final Scheduler scheduler;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private final AtomicLong skipped = new AtomicLong();
    private final AtomicLong errors = new AtomicLong();
    private final AtomicLong logAt;
    private final LatenessWindow lateness = new LatenessWindow();
    /** Earliest time at which the next new target may start. */
    private long nextStart;

    private static final class Entry {
        private final String target;
        private final long intervalNanos;
        private volatile Consumer<Duration> probe;
        private volatile boolean cancelled;
        /** Added once to the interval between the first probe and the second. */
        private long shiftNanos;

        private Entry(String target, long intervalNanos, Consumer<Duration> probe) {
            this.target = target;
            this.intervalNanos = intervalNanos;
            this.probe = probe;
        }
    }

    public static ProbeSchedule start(String vantage) {
        return new ProbeSchedule(vantage, new SystemScheduler());
    }

    ProbeSchedule(String vantage, Scheduler scheduler) {
        this.vantage = vantage;
        this.scheduler = scheduler;
        nextStart = scheduler.nanoTime();
        logAt = new AtomicLong(nextStart);
    }

    /** As below, for a target without TLS. */
    public void put(String target, Duration interval, Consumer<Duration> probe) {
        put(target, interval, 1, probe);
    }

    /**
     * Starts to probe a target, or replaces its probe and keeps the schedule. The first probe runs within an interval,
     * or later if more new targets are waiting than may start in that time.
     *
     * @param cost of the first probe, 1 or {@link #HANDSHAKE}
     * @param probe receives how late it starts
     */
    public synchronized void put(String target, Duration interval, int cost, Consumer<Duration> probe) {
        if (replaced(target, interval, probe)) {
            return;
        }
        long now = scheduler.nanoTime();
        long start = Math.max(nextStart, now);
        nextStart = start + cost * NANOS_PER_START;
        var fresh = fresh(target, interval, probe);
        if (start - now <= fresh.intervalNanos) {
            next(fresh, now + spread(target, fresh.intervalNanos));
        } else {
            fresh.shiftNanos = shift(fresh);
            next(fresh, start);
        }
    }

    /**
     * The same with an earlier first probe. The second follows after 0.5 to 1.5 intervals, so that the probes are still
     * spread over the interval.
     *
     * @param within until the first probe. Has no effect on a target that is already probed
     */
    public synchronized void putSoon(String target, Duration interval, Duration within, Consumer<Duration> probe) {
        if (!replaced(target, interval, probe)) {
            var fresh = fresh(target, interval, probe);
            fresh.shiftNanos = shift(fresh);
            next(fresh, scheduler.nanoTime() + spread(target, within.toNanos()));
        }
    }

    private boolean replaced(String target, Duration interval, Consumer<Duration> probe) {
        var entry = entries.get(target);
        if (entry == null || entry.intervalNanos != interval.toNanos()) {
            return false;
        }
        entry.probe = probe;
        return true;
    }

    private Entry fresh(String target, Duration interval, Consumer<Duration> probe) {
        remove(target);
        var fresh = new Entry(target, interval.toNanos(), probe);
        entries.put(target, fresh);
        return fresh;
    }

    private long shift(Entry entry) {
        return spread(entry.target, entry.intervalNanos) - entry.intervalNanos / 2;
    }

    /** Ends the probes of a target. One that is running is finished. */
    public synchronized void remove(String target) {
        var entry = entries.remove(target);
        if (entry != null) {
            entry.cancelled = true;
        }
    }

    public Set<String> targets() {
        return Set.copyOf(entries.keySet());
    }

    /** Number of targets. */
    public int size() {
        return entries.size();
    }

    /** Probes that were due and not made: the one before was still running, or the agent was stopped or failed. */
    public long skipped() {
        return skipped.get();
    }

    public Lateness lateness() {
        return lateness.now();
    }

    @Override
    public synchronized void close() {
        Set.copyOf(entries.keySet()).forEach(this::remove);
        scheduler.close();
    }

    private long spread(String target, long intervalNanos) {
        int hash = Utils.toPositive(Utils.murmur2((vantage + '\n' + target).getBytes(UTF_8)));
        return (long) ((double) hash / Integer.MAX_VALUE * intervalNanos);
    }

    private void next(Entry entry, long due) {
        scheduler.at(due, () -> run(entry, due));
    }

    private void run(Entry entry, long due) {
        if (entry.cancelled) {
            return;
        }
        // A target that was removed and added again may still have a running probe.
        if (running.add(entry.target)) {
            long late = Math.max(0, scheduler.nanoTime() - due);
            lateness.add(late);
            try {
                entry.probe.accept(Duration.ofNanos(late));
            } catch (RuntimeException | Error e) {
                // The target must be probed again, whatever happened.
                if (entry.cancelled) {
                    // Closing the connections has caused it.
                    return;
                }
                failed(entry, e);
            } finally {
                running.remove(entry.target);
            }
        } else {
            skipped.incrementAndGet();
        }
        next(entry, following(entry, due));
    }

    /** Logs one error in a second, since a failure of the agent affects the probes of many targets. */
    private void failed(Entry entry, Throwable e) {
        long now = scheduler.nanoTime();
        long due = logAt.get();
        long total = errors.incrementAndGet();
        skipped.incrementAndGet();
        if (now - due >= 0 && logAt.compareAndSet(due, now + LOG_EVERY_NANOS)) {
            LOG.atError()
                    .setMessage("agent failed to probe")
                    .setCause(e)
                    .addKeyValue("target", entry.target)
                    .addKeyValue("totalErrors", total)
                    .log();
        }
    }

    private long following(Entry entry, long due) {
        long next = due + entry.intervalNanos + entry.shiftNanos;
        entry.shiftNanos = 0;
        long behind = scheduler.nanoTime() - next;
        if (behind <= 0) {
            return next;
        }
        long missed = behind / entry.intervalNanos + 1;
        skipped.addAndGet(missed);
        return next + missed * entry.intervalNanos;
    }
}
