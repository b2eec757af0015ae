package io.evenkeel.lab.bench.kafka;

import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An application that updates 200 and deletes 2 random documents per second. It updates odd ids, and deletes even ones.
 */
final class SteadyLoad {

    private static final int TICKS_PER_SECOND = 2;

    /** With one delete. */
    private static final int UPDATES_PER_TICK = 100;

    /** Of each tick. Reading all of them would be a load of its own. */
    private static final int WATCHED_UPDATES = 5;

    /** @param price what the target must have at least; null for a delete */
    record Change(int id, @Nullable Long price, long acknowledgedAt) {}

    private final BenchIndex index;
    private final URI cluster;
    private final Random random = new Random(1);
    private final PrimitiveIterator.OfInt deleted;

    /** It rises with each tick, and is above each price of the initial documents. */
    private long price;

    SteadyLoad(BenchIndex index, URI cluster) {
        this.index = index;
        this.cluster = cluster;
        deleted = new Random(2).ints(0, index.documents() / 2).map(half -> 2 * half).distinct().iterator();
        price = index.documents();
    }

    /** @param watcher gets some of the updates and all deletes, as soon as they are acknowledged */
    void run(Duration length, Consumer<Change> watcher) throws InterruptedException {
        var began = Deadline.after(Duration.ZERO);
        for (int tick = 0; tick < length.toSeconds() * TICKS_PER_SECOND; tick++) {
            Thread.sleep(began.plus(Duration.ofSeconds(tick).dividedBy(TICKS_PER_SECOND)).left());
            write(UPDATES_PER_TICK, 1, watcher);
        }
    }

    /** Sends one request. */
    void write(int updates, int deletes, Consumer<Change> watcher) {
        long next = ++price;
        var updated = random.ints(updates, 0, index.documents() / 2).mapToObj(half -> 2 * half + 1).toList();
        var gone = Stream.generate(deleted::next).limit(deletes).toList();
        index.send(
                cluster, Stream
                        .concat(updated.stream().map(id -> index.action(id, next)),
                                gone.stream().map("{\"delete\": {\"_id\": \"%d\"}}\n"::formatted))
                        .toList());
        long now = System.nanoTime();
        updated.stream().limit(WATCHED_UPDATES).forEach(id -> watcher.accept(new Change(id, next, now)));
        gone.forEach(id -> watcher.accept(new Change(id, null, now)));
    }

    /** Those of the changes that the target has. */
    List<Change> findArrived(URI target, List<Change> changes) {
        if (changes.isEmpty()) {
            return changes;
        }
        var found = Json.tree(Indices.call(target, "POST", "/" + index.name() + "/_mget",
                "{\"ids\": " + changes.stream().map(Change::id).toList() + "}")).path("docs");
        return IntStream.range(0, changes.size()).filter(i -> {
            Long wanted = changes.get(i).price();
            return wanted == null
                    ? !found.path(i).path("found").asBoolean(true)
                    : found.path(i).at("/_source/price").asLong() >= wanted;
        }).mapToObj(changes::get).toList();
    }
}
