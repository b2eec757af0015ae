package io.evenkeel.server.run;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.StartProblems;
import io.evenkeel.events.Host;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.config.StartFile;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the start of a {@code run} or {@code standalone} process. It reports the progress, and pages once if the
 * start does not finish in time. It sends that page directly, because the ALERT application may be what has not
 * started. Thread-safe.
 */
public final class StartWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StartWatch.class);
    private static final Duration EVERY = Duration.ofSeconds(2);

    private final Path file;
    private final DirectPager pager;
    private final String host;
    private final Duration settle;
    private final boolean isAlone;
    private final InstantSource clock;
    private final ScheduledExecutorService threads =
            Executors.newScheduledThreadPool(2, Thread.ofPlatform().daemon().name("start-watch-", 0).factory());
    private final List<Supplier<Optional<String>>> waits = new CopyOnWriteArrayList<>();
    private final Set<String> pagedStalls = ConcurrentHashMap.newKeySet();

    private volatile Supplier<Optional<String>> ownParts;
    private volatile Supplier<Optional<String>> pipeline = () -> Optional.of("The pipeline has not started yet");
    private volatile Optional<String> lag = pipeline.get();
    private volatile boolean isFinished;
    private @Nullable Consumer<ProblemReported> publisher;
    private final Instant since;
    private final boolean wasPagedBefore;
    private boolean hasPaged;
    private boolean hasOpenPage;
    private @Nullable Instant worksSince;
    private @Nullable Instant reportedAt;

    /** @param isAlone whether this process is the whole installation */
    StartWatch(Path file, DirectPager pager, String host, boolean isAlone, InstantSource clock) {
        this.file = file;
        this.pager = pager;
        this.host = host;
        this.isAlone = isAlone;
        this.clock = clock;
        // A standalone process also probes and replicates. Both need one round before their results mean anything.
        settle = isAlone ? Duration.ofSeconds(30) : Duration.ZERO;
        ownParts = () -> Optional.of("It is opening its topics");
        var previous = StartFile.read(file);
        var continued = previous.filter(start -> start.isRecent(clock.instant()));
        since = continued.map(StartFile::since).orElseGet(clock::instant);
        wasPagedBefore = continued.filter(StartFile::hasPaged).isPresent();
        hasPaged = wasPagedBefore;
        hasOpenPage = previous.filter(StartFile::hasOpenPage).isPresent();
    }

    /** Begins to follow the start. Call this first, because any later step may hang or crash. */
    public static StartWatch begin(EvenkeelConfig config, Path configFile) {
        var watch = new StartWatch(StartFile.path(config), DirectPager.of(config, configFile), Host.name(),
                config.standalone().isPresent(), InstantSource.system());
        watch.check();
        // Reading the pipeline has its own thread, so that a read which hangs does not delay the page.
        watch.repeat(watch::readPipeline);
        watch.repeat(watch::check);
        return watch;
    }

    private void repeat(PeriodicChecks.Check task) {
        var _ = threads.scheduleWithFixedDelay(() -> PeriodicChecks.attempt(task), EVERY.toMillis(), EVERY.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    /** Adds a condition of the start. The supplier returns what has not happened yet, and must not block. */
    public void await(Supplier<Optional<String>> waitsFor) {
        waits.add(waitsFor);
    }

    /** Sets the condition that the components of this process have started. */
    public void awaitOwnParts(Supplier<Optional<String>> waitsFor) {
        ownParts = waitsFor;
    }

    /** Sets the condition that the pipeline works, in any process, and reads it once. The supplier may block. */
    void awaitPipeline(Supplier<Optional<String>> waitsFor) {
        pipeline = waitsFor;
        readPipeline();
    }

    /** Publishes the progress from now on, beginning immediately. */
    public synchronized void reportTo(Consumer<ProblemReported> problems) {
        publisher = problems;
        if (!isFinished) {
            report(describe(findWait(), clock.instant()));
        }
    }

    boolean isStarting() {
        return !isFinished;
    }

    /** Notes a stall that this process has paged or resolved. While one is open, the start sends no second page. */
    void noteStall(ProblemReported stall) {
        if (stall.status() == Alert.Status.FIRING) {
            pagedStalls.add(stall.key());
        } else {
            pagedStalls.remove(stall.key());
        }
    }

    void readPipeline() {
        if (!isFinished) {
            lag = pipeline.get();
        }
    }

    void check() {
        if (!isFinished) {
            advance();
        }
        pager.flush();
        if (isFinished && pager.isIdle()) {
            StartFile.delete(file);
            threads.shutdown();
        } else if (!isFinished && pager.hasDelivered()) {
            notePageSent();
        }
    }

    private synchronized void advance() {
        var now = clock.instant();
        var waitsFor = findWait();
        worksSince = waitsFor.isPresent() ? null : Objects.requireNonNullElse(worksSince, now);
        if (worksSince != null && !now.isBefore(worksSince.plus(settle))) {
            finish(now);
            return;
        }
        if (waitsFor.isPresent() && !hasPaged && pagedStalls.isEmpty()
                && !now.isBefore(since.plus(StartProblems.LIMIT))) {
            LOG.atError().addKeyValue("waitsFor", waitsFor.get()).log("start has not finished in time");
            pager.add(StartProblems.page(host, waitsFor.get()), now);
            hasPaged = true;
            hasOpenPage = true;
        }
        var start = describe(waitsFor, now);
        start.write(file);
        report(start);
    }

    private Optional<String> findWait() {
        return ownParts.get().or(() -> lag).or(() -> waits.stream().flatMap(wait -> wait.get().stream()).findFirst());
    }

    /** A page counts only once it is delivered, so that the next process repeats it if this one dies before. */
    private StartFile describe(Optional<String> waitsFor, Instant now) {
        return new StartFile(ProcessHandle.current().pid(), since, now, waitsFor.orElse(null),
                wasPagedBefore || pager.hasDelivered(), hasOpenPage);
    }

    private synchronized void notePageSent() {
        describe(findWait(), clock.instant()).write(file);
    }

    /**
     * Publishes the progress, which defers alerts. It publishes none while other processes keep the pipeline working,
     * or while no channel has accepted the page. The usual alerts then fire, and stop the heartbeat.
     */
    private void report(StartFile start) {
        if (publisher == null || (hasPaged && !start.hasPaged())) {
            return;
        }
        if (!isAlone && lag.isEmpty()) {
            if (reportedAt != null) {
                publisher.accept(StartProblems.started());
                reportedAt = null;
            }
        } else if (reportedAt == null
                || Duration.between(reportedAt, start.writtenAt()).abs().compareTo(StartProblems.REPEATED_EVERY) >= 0) {
            publisher.accept(start.progress(host));
            reportedAt = start.writtenAt();
        }
    }

    private void finish(Instant now) {
        isFinished = true;
        LOG.atInfo().addKeyValue("seconds", Duration.between(since, now).toSeconds()).log("start has finished");
        if (publisher != null) {
            publisher.accept(StartProblems.started());
        }
        if (hasOpenPage) {
            pager.add(StartProblems.endOfPage(host), now);
        }
    }

    /** Stops checking. The file of an unfinished start remains for the next process. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
