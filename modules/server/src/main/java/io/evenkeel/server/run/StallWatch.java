package io.evenkeel.server.run;

import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.events.Host;
import io.evenkeel.server.process.ProcessReadiness;
import io.evenkeel.server.run.StallRules.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pages when a component is stalled, and restarts it. If the restart fails, the process exits.
 *
 * <p>
 * The process that owns the component reports the stall. Any process that sees progress resolves it, because the
 * reporting process may have exited. Processes share the open stalls through the {@code problems} topic.
 */
final class StallWatch implements AutoCloseable {

    static final Duration EVERY = Duration.ofSeconds(5);
    /**
     * A component counts as stalled after this long without progress. That is much longer than a takeover by another
     * process, and longer than a start on a busy host.
     */
    static final Duration PART_LIMIT = Duration.ofSeconds(60);
    /**
     * A transaction that stays open for this long is reported. Kafka normally ends the transaction of a killed process
     * within 20 s.
     */
    static final Duration TRANSACTION_LIMIT = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(StallWatch.class);

    private record Watched(WatchedPart part, StallRules detector, BooleanSupplier isStarting) {}

    private final Supplier<List<ProblemReported>> openStalls;
    private final Consumer<ProblemReported> publisher;
    private final DirectPager pager;
    private final ProcessReadiness readiness;
    private final Runnable exit;
    private final UnaryOperator<ProblemReported> wording;
    private final List<Watched> watched = new CopyOnWriteArrayList<>();
    /**
     * The stalls that this process has reported, by component. A stall may prevent its own report from reaching the
     * topic.
     */
    private final Map<String, ProblemReported> own = new ConcurrentHashMap<>();
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("stall-watch").factory());

    /**
     * @param openStalls reads the open stalls that any process has published
     * @param exit stops the process with exit code 1
     * @param wording adapts the report of a stalled part to the kind of installation
     */
    StallWatch(Supplier<List<ProblemReported>> openStalls, Consumer<ProblemReported> publisher, DirectPager pager,
            ProcessReadiness readiness, Runnable exit, UnaryOperator<ProblemReported> wording) {
        this.openStalls = openStalls;
        this.publisher = publisher;
        this.pager = pager;
        this.readiness = readiness;
        this.exit = exit;
        this.wording = wording;
    }

    void add(WatchedPart part, Duration limit) {
        add(part, limit, () -> false);
    }

    /** @param isStarting while it is true, a stall is not reported, because {@link StartWatch} pages instead */
    void add(WatchedPart part, Duration limit, BooleanSupplier isStarting) {
        watched.add(new Watched(part, new StallRules(limit), isStarting));
    }

    void start() {
        long origin = System.nanoTime();
        var _ = clock.scheduleWithFixedDelay(() -> check(Duration.ofNanos(System.nanoTime() - origin)), 0,
                EVERY.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Samples all components. It sends all pages before the first restart, which may take a long time. */
    void check(Duration now) {
        var shared = new HashMap<String, ProblemReported>();
        PeriodicChecks.attempt(() -> openStalls.get().forEach(problem -> shared.put(problem.source(), problem)));
        var due = new ArrayList<WatchedPart>();
        for (var each : watched) {
            var part = each.part();
            PeriodicChecks.attempt(() -> {
                switch (each.detector().observe(part.sample(), now)) {
                    case Verdict.Moving _ -> resolve(part.name(), shared);
                    case Verdict.Undecided _ -> {
                        // Leave any open alert unchanged.
                    }
                    case Verdict.Stalled(var partitions, boolean isRestartDue) -> {
                        // Report again with each restart, as a reminder and in case the report was lost.
                        if (!each.isStarting().getAsBoolean() && (isRestartDue || !own.containsKey(part.name()))) {
                            report(wording.apply(part.stalled(partitions)));
                        }
                        if (isRestartDue) {
                            due.add(part);
                        }
                    }
                }
            });
            Optional.ofNullable(own.getOrDefault(part.name(), shared.get(part.name())))
                    .ifPresentOrElse(problem -> readiness.set("progress of " + part.name(), problem.title()),
                            () -> readiness.clear("progress of " + part.name()));
        }
        pager.flush();
        due.forEach(this::restart);
    }

    /**
     * Pages if the previous process exited while a component was far behind. A record that exhausts the memory kills
     * each new process immediately, long before a stall could be detected.
     *
     * @param lastInput when any process last published a tick
     */
    void checkLastRun(String part, Instant processedUpTo, Instant lastInput, Instant now) {
        boolean runsElsewhere = lastInput.plus(EVERY).isAfter(now);
        if (!runsElsewhere && processedUpTo.plus(PART_LIMIT).isBefore(lastInput)) {
            report(RunProblems.leftBehind(part, Host.name(), processedUpTo));
            pager.flush();
        }
    }

    private void restart(WatchedPart part) {
        try {
            if (!part.restart() && !clock.isShutdown()) {
                end(part.name(), "its thread hangs and cannot be stopped. The log has its stack");
            }
        } catch (RuntimeException failed) {
            end(part.name(), "its restart failed: " + failed);
        }
    }

    /**
     * Sends a page directly to the channels, and then stops the process. It bypasses the ALERT application, because the
     * next process may fail in the same way before ALERT can send anything.
     */
    void end(String part, String reason) {
        try {
            report(RunProblems.ended(part, Host.name(), reason));
            pager.flush();
        } finally {
            exit.run();
        }
    }

    private void report(ProblemReported problem) {
        LOG.atError()
                .addKeyValue("part", problem.source())
                .addKeyValue("problem", problem.title())
                .addKeyValue("details", problem.lines())
                .log("part is stalled");
        own.put(problem.source(), problem);
        if (RunProblems.isPagedDirectly(problem)) {
            pager.add(problem, Instant.now());
        }
        publisher.accept(problem);
    }

    private void resolve(String part, Map<String, ProblemReported> shared) {
        var open = Stream.of(own.remove(part), shared.remove(part)).filter(Objects::nonNull).toList();
        if (!open.isEmpty()) {
            var resolved = RunProblems.moving(part);
            if (open.stream().anyMatch(RunProblems::isPagedDirectly)) {
                pager.add(resolved, Instant.now());
            }
            publisher.accept(resolved);
        }
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
