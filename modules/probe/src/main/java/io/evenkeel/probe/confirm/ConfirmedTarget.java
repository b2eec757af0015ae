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

/** One target of {@link Confirmations}. For many threads. */
final class ConfirmedTarget {

    private final NodeTarget target;
    private final FalseAlarms falseAlarms;
    private final ConfirmationSchedule episode = new ConfirmationSchedule();
    private final Runnable whenDropped;
    private volatile Supplier<Outcome> reprobe;
    private volatile boolean removed;

    /** @param dropped called with this target each time its idle connection is dropped */
    ConfirmedTarget(NodeTarget target, Duration interval, Supplier<Outcome> reprobe,
            Consumer<ConfirmedTarget> dropped) {
        this.target = target;
        this.whenDropped = () -> dropped.accept(this);
        this.falseAlarms = new FalseAlarms(interval);
        this.reprobe = reprobe;
    }

    String url() {
        return target.watchedUrl();
    }

    /** The same object each time, so that it can be removed again. */
    Runnable whenDropped() {
        return whenDropped;
    }

    /** With another incarnation or URL, it is another target. */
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

    /** Returns the round to run after a failed scheduled probe; null for none. */
    synchronized @Nullable ConfirmationRound failed(Outcome.Failure failure, long now) {
        return !removed && episode.failed(failure.reason())
                ? ConfirmationRound.afterFailure(failure.reason(), now)
                : null;
    }

    synchronized void succeeded() {
        episode.succeeded();
    }

    /** Returns the round to run after a dropped connection; null for none, for example after too many false alarms. */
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
