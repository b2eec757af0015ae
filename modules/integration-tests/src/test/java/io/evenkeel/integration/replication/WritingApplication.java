package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static java.util.Objects.requireNonNull;

import io.evenkeel.replication.testing.Shop;
import io.evenkeel.testkit.process.LabException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * An application that keeps writing to the primary, and a ledger of the writes that were acknowledged. It finds out
 * what the standby lacks by searching it under the names that clients use, and shares no code with Evenkeel.
 * Thread-safe.
 */
final class WritingApplication implements AutoCloseable {

    /** An alias whose index is rebuilt. */
    static final String LIVE = "@.live";
    /** An index without an alias, like that of the current day. */
    static final String LOG = "@-log";
    /** An index that is rebuilt under its own name, and gets no other writes. */
    static final String ITEMS = "@-items";

    /**
     * What a search of one name does not find in the standby.
     *
     * @param missing when each of those documents was acknowledged
     * @param documents how many the search should find
     * @param replacedAt when the name began to lead to its present index
     */
    record Lack(String name, List<Instant> missing, int documents, Instant replacedAt) {

        /** For how many seconds the application made the missing writes. */
        long seconds() {
            return missing.stream().map(Instant::getEpochSecond).distinct().count();
        }

        long countBefore(Instant time) {
            return missing.stream().filter(time::isAfter).count();
        }
    }

    private final Shop shop;
    private final Map<String, Map<String, Instant>> ledger =
            Map.of(LIVE, new ConcurrentHashMap<>(), LOG, new ConcurrentHashMap<>(), ITEMS, new ConcurrentHashMap<>());
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, Instant> replacedAt = new ConcurrentHashMap<>();
    private volatile boolean isPaused;
    private int next;

    WritingApplication(Shop shop) {
        this.shop = shop;
    }

    void start() {
        var _ = thread.scheduleWithFixedDelay(this::write, 0, 200, TimeUnit.MILLISECONDS);
    }

    private synchronized void write() {
        for (String name : isPaused ? List.<String>of() : List.of(LIVE, LOG)) {
            String id = "write-" + next++;
            try {
                shop.call(PRIMARY, "PUT", "/" + name + "/_doc/" + id + "?timeout=200ms", "{'price': 1}");
                of(name).put(id, Instant.now());
            } catch (LabException _) {
                // The write was not acknowledged, so no cluster needs to have it.
            }
        }
    }

    void pause(boolean pauses) {
        isPaused = pauses;
    }

    /** Writes the documents of the application's database into an index. */
    void fill(String index, int documents) {
        shop.write(index, IntStream.range(0, documents), 1);
    }

    /** Runs a change after which a name leads to exactly the documents of {@link #fill}. */
    synchronized void replace(String name, int documents, Runnable change) {
        change.run();
        of(name).clear();
        replacedAt.put(name, Instant.now());
        IntStream.range(0, documents).forEach(id -> of(name).put(String.valueOf(id), Instant.now()));
    }

    private Map<String, Instant> of(String name) {
        return requireNonNull(ledger.get(name));
    }

    List<Lack> findLacks() {
        return ledger.keySet().stream().map(this::findLack).toList();
    }

    private Lack findLack(String name) {
        var expected = new HashMap<>(of(name));
        int documents = expected.size();
        try {
            expected.keySet().removeAll(shop.documents(STANDBY, name).keySet());
        } catch (LabException _) {
            // A search that fails finds nothing.
        }
        return new Lack(name, List.copyOf(expected.values()), documents, replacedAt.getOrDefault(name, Instant.EPOCH));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
