package io.evenkeel.drills;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.core.drill.DrillRun;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Stores the record of a run in Kafka, and republishes it periodically while this process is alive. Thread-safe. */
final class RunRecord implements AutoCloseable {

    private final AdminSession session;
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("drill-record").factory());
    private volatile DrillRun run;
    private volatile boolean endedElsewhere;

    RunRecord(AdminSession session, DrillRun run) throws InterruptedException {
        this.session = session;
        this.run = run;
        session.operatorActions().store(run);
        long period = DrillRun.REPEATED_EVERY.toMillis();
        var _ = clock.scheduleWithFixedDelay(this::repeat, period, period, TimeUnit.MILLISECONDS);
    }

    DrillRun run() {
        return run;
    }

    /** Returns whether {@code evenkeel drill undo} has ended the run. */
    boolean isEndedElsewhere() {
        return endedElsewhere;
    }

    /** Stores a change, and returns the broker's timestamp once Kafka has acknowledged it. */
    synchronized Instant change(UnaryOperator<DrillRun> change) throws InterruptedException {
        run = change.apply(run);
        return session.operatorActions().store(run);
    }

    /**
     * Checks whether the run was ended elsewhere. Call this before storing a change that keeps the run open, because
     * that change would overwrite the end.
     */
    synchronized void lookForEnd() {
        endedElsewhere = endedElsewhere || session.fleet()
                .drills()
                .stream()
                .anyMatch(stored -> stored.id().equals(run.id()) && stored.status() != DrillRun.Status.RUNNING);
    }

    private synchronized void repeat() {
        try {
            lookForEnd();
            if (!endedElsewhere) {
                change(same -> same);
            }
        } catch (RuntimeException _) {
            // Ignore the Kafka failure here. DrillRunner reads Kafka too, and aborts the drill if that fails.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        clock.close();
    }
}
