package io.evenkeel.probe.confirm;

import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.confirmation.Cadence;
import io.evenkeel.core.confirmation.ConfirmationRound;
import io.evenkeel.core.confirmation.ConfirmationSchedule;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the extra probes that confirm a failure of one node: whether the node is failing, whether a series of extra
 * probes is running, and how often a dropped connection was a false alarm. {@link Confirmations} keeps one instance per
 * node. Thread-safe.
 */
final class ConfirmedTarget {

    private final NodeTarget target;
    private final FalseAlarmLimiter falseAlarms;
    private final ConfirmationSchedule episode = new ConfirmationSchedule();
    private final Runnable whenDropped;
    private volatile Supplier<Outcome> reprobe;
    private volatile boolean removed;

    /**
     * Creates the state of a target.
     *
     * @param dropped called with this target whenever its idle connection is dropped
     */
    ConfirmedTarget(NodeTarget target, Duration interval, Supplier<Outcome> reprobe,
            Consumer<ConfirmedTarget> dropped) {
        this.target = target;
        this.whenDropped = () -> dropped.accept(this);
        this.falseAlarms = new FalseAlarmLimiter(interval);
        this.reprobe = reprobe;
    }

    String url() {
        return target.watchedUrl();
    }

    /** Returns the listener for dropped connections. It is always the same object, so that it can be unregistered. */
    Runnable whenDropped() {
        return whenDropped;
    }

    /** Returns whether the incarnation and URL are unchanged. If either differs, it is a different target. */
    boolean isSame(NodeTarget other) {
        return Objects.equals(target.url(), other.url()) && target.incarnation().equals(other.incarnation());
    }

    void reprobeBy(Supplier<Outcome> next) {
        reprobe = next;
    }

    Outcome reprobe() {
        return reprobe.get();
    }

    boolean removed() {
        return removed;
    }

    synchronized void remove() {
        removed = true;
    }

    /** Returns the round of extra probes that confirms a failed scheduled probe, or null if none is needed. */
    synchronized @Nullable ConfirmationRound failed(Outcome.Failure failure, long now) {
        return !removed && episode.failed(failure.reason())
                ? ConfirmationRound.afterFailure(failure.reason(), now)
                : null;
    }

    synchronized void succeeded() {
        episode.succeeded();
    }

    /**
     * Returns the round of extra probes to run after the node dropped an idle connection, or null if none may run, for
     * example after many false alarms.
     */
    synchronized @Nullable ConfirmationRound dropped(long now) {
        return !removed && falseAlarms.isAllowed(now) && episode.dropped() ? ConfirmationRound.afterDrop(now) : null;
    }

    synchronized boolean stillFailing() {
        return !removed && episode.failing();
    }

    synchronized void confirmed(Cadence cadence) {
        episode.confirmed(cadence);
    }

    synchronized void roundEnded(boolean healthy) {
        episode.roundEnded(healthy);
    }

    synchronized void falseAlarm(long now) {
        falseAlarms.happened(now);
    }
}
