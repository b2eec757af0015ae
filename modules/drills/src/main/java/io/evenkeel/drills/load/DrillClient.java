package io.evenkeel.drills.load;

import io.evenkeel.client.QueuedWrites;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates an application. It starts five {@link Round}s (one search and one write each) per second, regardless of how
 * long each round takes, and records its writes in a {@link Ledger}. It runs from its construction until {@link #stop}
 * or {@link #close}. Thread-safe.
 */
public final class DrillClient implements AutoCloseable {

    public static final Duration INTERVAL = Duration.ofMillis(200);
    /** How long the application waits for the plain client. It equals the default deadline of Evenkeel's client. */
    private static final Duration PLAIN_WAIT = Duration.ofSeconds(10);

    private final Plan plan;
    private final ServiceAccess access;
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ClientFactory factory;
    private final @Nullable QueuedWrites queue;
    private final Ledger ledger = new Ledger();
    private final AtomicInteger numbers = new AtomicInteger();
    private final SortedMap<Integer, Round> rounds = new ConcurrentSkipListMap<>();
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("drill-client").factory());
    private final ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
    private volatile DrillIndex index;
    private volatile boolean closed;
    private volatile String lastError = "no call has completed yet";
    private volatile @Nullable String lastFailedSearch;

    /**
     * The definition of a client.
     *
     * @param isEvenkeel whether it uses Evenkeel's client or the plain official client: see {@link ClientFactory}
     * @param judged whether the drill's objectives apply to it
     */
    public record Plan(String name, URI url, boolean isEvenkeel, WriteKind writes, String index, boolean judged) {}

    /** @param tag the tag of this client's documents: see {@link DrillIndex} */
    public DrillClient(Plan plan, ServiceAccess access, String tag) {
        this(plan, access, tag, new ClientFactory(plan.url(), access));
    }

    DrillClient(Plan plan, ServiceAccess access, String tag, ClientFactory factory) {
        this.plan = plan;
        this.access = access;
        this.factory = factory;
        index = connect(tag);
        queue = plan.writes() == WriteKind.QUEUED ? new QueuedWrites(access.kafka()) : null;
        var _ = clock.scheduleAtFixedRate(() -> callers.execute(this::playRound), 0, INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private DrillIndex connect(String tag) {
        return new DrillIndex(plan.isEvenkeel() ? factory.evenkeel(meters) : factory.plain(), access, plan.index(),
                tag);
    }

    /** Replaces the client and its connections, as a restart of the application does. The DNS cache remains. */
    public synchronized void restart() {
        var old = index;
        index = connect(old.tag());
        disconnect(old);
    }

    /**
     * Limits the wait for the plain client, which has no response timeout. The request is not cancelled: that would
     * close its connection, and make the client follow DNS when a real one does not.
     */
    private <T> T call(Callable<T> request) throws Exception {
        if (plan.isEvenkeel()) {
            return request.call();
        }
        var response = new FutureTask<>(request);
        Thread.startVirtualThread(response);
        try {
            return response.get(PLAIN_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof Exception cause ? cause : failed;
        } catch (TimeoutException late) {
            throw new IOException("no response within " + PLAIN_WAIT.toSeconds() + " s", late);
        }
    }

    public Plan plan() {
        return plan;
    }

    private void playRound() {
        int number = numbers.incrementAndGet();
        var startedAt = Instant.now();
        var written = CompletableFuture.supplyAsync(() -> write(number), Thread::startVirtualThread);
        var due = ledger.due(startedAt);
        var answer = attempt(() -> search(Stream.concat(ledger.unseen().stream(), due.stream()).toList()))
                .map(hits -> new Round.SearchOutcome(Instant.now(), hits.isFallback(),
                        due.isPresent() && !hits.numbers().contains(due.get())));
        boolean acknowledged = written.join();
        // A round that close() has interrupted is not a failure of the service.
        if (!closed) {
            rounds.put(number, new Round(startedAt, Instant.now(), answer, acknowledged));
        }
    }

    private boolean write(int number) {
        var acknowledgedAt = attempt(() -> {
            if (queue == null) {
                index.add(number);
            } else {
                queue.index(plan.index(), idPrefix() + number, index.document(number)).get();
            }
            return Instant.now();
        });
        acknowledgedAt.ifPresentOrElse(at -> ledger.acknowledge(number, at), ledger::fail);
        return acknowledgedAt.isPresent();
    }

    private String idPrefix() {
        return index.tag() + "-";
    }

    private DrillIndex.Hits search(List<Integer> wanted) throws IOException {
        try {
            var hits = index.search(wanted);
            ledger.see(hits.numbers(), Instant.now());
            return hits;
        } catch (IOException | RuntimeException failed) {
            lastFailedSearch = Instant.now() + ": " + failed;
            throw failed;
        }
    }

    /** Returns the time and the error of the last failed search; empty if no search has failed. */
    public Optional<String> describeLastFailedSearch() {
        return Optional.ofNullable(lastFailedSearch);
    }

    /**
     * Searches for these writes, and throws if the search fell back. Only the active cluster can show which writes are
     * lost.
     */
    private List<Integer> searchActive(List<Integer> wanted) throws IOException {
        var hits = search(wanted);
        if (hits.isFallback()) {
            throw new IOException("the search fell back to the passive cluster");
        }
        return hits.numbers();
    }

    private <T> Optional<T> attempt(Callable<T> request) {
        try {
            return Optional.of(call(request));
        } catch (Exception failed) {
            lastError = Objects.requireNonNullElse(failed.getMessage(), failed.getClass().getSimpleName());
            return Optional.empty();
        }
    }

    /**
     * Returns why this client was not served throughout the last {@code time}, or why its latest round was not served
     * by the active cluster. Empty if neither is the case and it has found at least one of its writes.
     */
    public Optional<String> whyNotServed(Duration time) {
        var all = rounds();
        var from = Instant.now().minus(time);
        boolean served = !all.isEmpty() && all.getFirst().startedAt().isBefore(from) && all.getLast().isServed()
                && all.stream().filter(round -> round.endedAt().isAfter(from)).allMatch(Round::isServed);
        if (!served) {
            return Optional.of("the client '" + plan.name() + "' has failed: " + lastError);
        }
        if (all.getLast().isFallback()) {
            return Optional.of("the searches of the client '" + plan.name() + "' still fall back");
        }
        return ledger.hasSeenAny()
                ? Optional.empty()
                : Optional.of("no search finds the " + plan.writes().label() + " writes to " + plan.index()
                        + (queue == null ? "" : ". Check that 'evenkeel writer' runs"));
    }

    /** Identifies the cluster that this client uses now; empty if that cluster does not respond. */
    public Optional<String> cluster() {
        return attempt(index::uuid);
    }

    /** Identifies the cluster that it would use after a {@link #restart}; empty if that cluster does not respond. */
    public Optional<String> clusterAfterRestart() {
        var fresh = connect(index.tag());
        try {
            return attempt(fresh::uuid);
        } finally {
            disconnect(fresh);
        }
    }

    /** Starts to read back the writes that have been acknowledged so far. */
    public ReadBack readBack() {
        return new ReadBack(ledger.expected());
    }

    /** Searches for writes until it has found them all. Not thread-safe. */
    public final class ReadBack {

        private final Set<Integer> missing;
        private boolean complete;

        private ReadBack(Set<Integer> missing) {
            this.missing = missing;
        }

        /** Searches for the missing writes once, and returns whether all have now been found. */
        public boolean search() {
            complete = batches(missing.stream()).stream().allMatch(batch -> {
                var found = attempt(() -> searchActive(batch));
                found.ifPresent(numbers -> numbers.forEach(missing::remove));
                return found.isPresent();
            });
            return missing.isEmpty();
        }

        /**
         * Counts the missing writes as lost. Returns false and counts nothing if the last search failed, because a
         * failed search does not prove a loss.
         */
        public boolean finish() {
            if (complete) {
                ledger.lose(missing);
            }
            return complete;
        }
    }

    private static List<List<Integer>> batches(Stream<Integer> all) {
        return all.gather(Gatherers.windowFixed(Ledger.BATCH)).toList();
    }

    /** Counts duplicate queued writes. Both copies have the same document id, so only the topic reveals them. */
    public void countDoubled(List<String> queuedIds) {
        ledger.countDoubled(queuedIds.stream()
                .filter(id -> id.startsWith(idPrefix()))
                .map(id -> Integer.valueOf(id.substring(idPrefix().length())))
                .toList());
    }

    /** Returns the completed rounds, ordered by their start. */
    public List<Round> rounds() {
        return List.copyOf(rounds.values());
    }

    public Ledger.Counts writes() {
        return ledger.counts();
    }

    /** Returns how often the client has switched clusters; empty for the plain client, which does not report that. */
    public Optional<Integer> moves() {
        return Optional.ofNullable(meters.find("evenkeel.client.switches").counter()).map(moves -> (int) moves.count());
    }

    /** Starts no more rounds, and waits for those in flight. */
    public void stop() {
        clock.close();
        callers.close();
    }

    @Override
    public void close() {
        closed = true;
        clock.close();
        callers.shutdownNow();
        if (queue != null) {
            queue.close();
        }
        disconnect(index);
    }

    private void disconnect(DrillIndex connected) {
        attempt(() -> {
            connected.client().close();
            return connected;
        });
    }
}
