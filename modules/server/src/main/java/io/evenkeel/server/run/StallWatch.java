package io.evenkeel.server.run;

import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.server.process.Readiness;
import io.evenkeel.server.run.StallDetector.Verdict;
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
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pages for a part that is stalled, and restarts it. The process that has the part reports the stall. Any process that
 * sees progress resolves it, because the first one may have ended. They share the open stalls on {@code problems}.
 */
final class StallWatch implements AutoCloseable {

    static final Duration EVERY = Duration.ofSeconds(5);
    /** Far above a take-over, and above a start on a busy machine. */
    static final Duration PART_LIMIT = Duration.ofSeconds(60);
    /** Kafka ends the transaction of a killed {@code run} within 20 s. */
    static final Duration TRANSACTION_LIMIT = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(StallWatch.class);

    private record Watched(WatchedPart part, StallDetector detector) {}

    private final Supplier<List<ProblemReported>> openStalls;
    private final Consumer<ProblemReported> publisher;
    private final DirectPager pager;
    private final Readiness readiness;
    private final Runnable exit;
    private final List<Watched> watched = new CopyOnWriteArrayList<>();
    /** By part. A stall may keep its own report from reaching the topic. */
    private final Map<String, ProblemReported> own = new ConcurrentHashMap<>();
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("stall-watch").factory());

    /**
     * @param openStalls reads what the publishers of all processes have reported
     * @param exit ends the process with exit code 1
     */
    StallWatch(Supplier<List<ProblemReported>> openStalls, Consumer<ProblemReported> publisher, DirectPager pager,
            Readiness readiness, Runnable exit) {
        this.openStalls = openStalls;
        this.publisher = publisher;
        this.pager = pager;
        this.readiness = readiness;
        this.exit = exit;
    }

    void add(WatchedPart part, Duration limit) {
        watched.add(new Watched(part, new StallDetector(limit)));
    }

    void start() {
        long origin = System.nanoTime();
        var _ = clock.scheduleWithFixedDelay(() -> check(Duration.ofNanos(System.nanoTime() - origin)), 0,
                EVERY.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** All pages leave before the first restart, which may take long. */
    void check(Duration now) {
        var shared = new HashMap<String, ProblemReported>();
        Watchdog.attempt(() -> openStalls.get().forEach(problem -> shared.put(problem.source(), problem)));
        var due = new ArrayList<WatchedPart>();
        for (var each : watched) {
            var part = each.part();
            Watchdog.attempt(() -> {
                switch (each.detector().observe(part.sample(), now)) {
                    case Verdict.Moving _ -> resolve(part.name(), shared);
                    case Verdict.Undecided _ -> {
                        // What is open stays open.
                    }
                    case Verdict.Stalled(var partitions, boolean isRestartDue) -> {
                        // Again with each restart: as a reminder, and in case that the report was lost.
                        if (isRestartDue || !own.containsKey(part.name())) {
                            report(part.stalled(partitions));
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
     * Pages if the last process ended while a part was far behind. A record that exhausts the memory ends each process
     * at once, long before a stall could show.
     *
     * @param lastInput when any process last wrote a tick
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

    /** Pages, and then ends the process. The next one may fail in the same way, before ALERT can send anything. */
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
