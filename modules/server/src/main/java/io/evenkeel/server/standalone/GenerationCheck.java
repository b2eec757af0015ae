package io.evenkeel.server.standalone;

import io.evenkeel.actions.GenerationStore;
import io.evenkeel.actions.GenerationStore.Generation;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.text.Printable;
import io.evenkeel.server.standalone.OwnGeneration.State;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds everything if another data directory has worked on the services more recently than this one: because this one
 * was restored from a copy, or because a second host runs with the same configuration.
 *
 * <p>
 * Each round raises the generation, first on disk and then in the clusters. So no cluster has a newer generation than
 * the directory, even after a crash, unless another directory has written it. An older generation or none means only
 * that the cluster was away or restored. A held process writes nothing, so the other process continues undisturbed.
 *
 * <p>
 * A directory that was empty has no old decisions, and is in dry run. It takes over once the generations in the
 * clusters have stopped growing. One thread runs the rounds, and any thread may read the result.
 */
final class GenerationCheck {
    static final Duration INTERVAL = Duration.ofSeconds(5);
    static final Duration TIMEOUT = Duration.ofSeconds(4);
    /** More than two rounds of another process, even if each of its calls takes the whole timeout. */
    static final Duration TAKE_OVER_AFTER = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(GenerationCheck.class);

    /** The hold and its page. A method returns when the broker has stored the change. */
    interface Hold {
        void set(String reason);

        /** Returns whether the hold exists, and pages if it does. */
        boolean pageIfSet();

        void resolvePage();
    }

    @FunctionalInterface
    private interface Call {
        void on(GenerationStore store) throws IOException;
    }

    private record Sighting(long number, long atNanos) {}

    private final GenerationFile file;
    private final List<GenerationStore> stores;
    private final Hold hold;
    private final String host;
    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final Map<ClusterId, Sighting> firstSightings = new HashMap<>();
    private final Map<String, String> failures = new ConcurrentHashMap<>();
    private volatile OwnGeneration own;
    private volatile boolean waitsForPredecessor;

    GenerationCheck(GenerationFile file, List<GenerationStore> stores, Hold hold, String host, InstantSource clock,
            LongSupplier nanoTime) {
        this.file = file;
        this.stores = stores;
        this.hold = hold;
        this.host = host;
        this.clock = clock;
        this.nanoTime = nanoTime;
        own = file.read();
    }

    /** Returns whether this directory is outdated, or another process may be at work. Valid after the first round. */
    boolean mustWait() {
        return own.state() == State.HELD || waitsForPredecessor;
    }

    void runRound() {
        if (own.state() == State.HELD && hold.pageIfSet()) {
            return;
        }
        var found = read();
        switch (own.state()) {
            case HELD -> {
                hold.resolvePage();
                takeOver(found);
            }
            case NEW -> awaitPredecessor(found);
            case CURRENT -> advanceUnlessOutdated(found);
        }
    }

    private void advanceUnlessOutdated(Map<GenerationStore, List<Generation>> found) {
        for (var each : found.entrySet()) {
            for (var stored : each.getValue()) {
                if (own.isOutdatedBy(stored)) {
                    stop(each.getKey().cluster() + " has seen a newer data directory, on " + hostOf(stored)
                            + ". This one was restored from a copy, or a second 'evenkeel standalone' has run");
                    return;
                }
            }
        }
        // An old directory must not catch up with the clusters while it cannot read them.
        if (!found.isEmpty()) {
            advanceTo(own.number() + 1, found);
        }
    }

    private void awaitPredecessor(Map<GenerationStore, List<Generation>> found) {
        long now = nanoTime.getAsLong();
        for (var each : found.entrySet()) {
            var cluster = each.getKey().cluster();
            var first = firstSightings.get(cluster);
            for (var stored : each.getValue()) {
                if (first != null && stored.number() > first.number()) {
                    stop("a second 'evenkeel standalone', on " + hostOf(stored) + ", was writing to " + cluster);
                    return;
                }
                if (first == null) {
                    firstSightings.put(cluster, new Sighting(highest(each.getValue()), now));
                }
            }
        }
        waitsForPredecessor = !firstSightings.isEmpty();
        if (found.isEmpty()) {
            return;
        }
        if (!waitsForPredecessor) {
            advanceTo(1, found);
        } else if (firstSightings.values()
                .stream()
                .allMatch(first -> now - first.atNanos() >= TAKE_OVER_AFTER.toNanos())) {
            takeOver(found);
        }
    }

    private void stop(String reason) {
        LOG.atWarn().addKeyValue("reason", reason).log("data directory is outdated, everything is held");
        hold.set(reason);
        store(new OwnGeneration(State.HELD, own.number(), own.token()));
        var _ = hold.pageIfSet();
    }

    /**
     * Outdates every other directory. Numbers grow more slowly than the clock, so its seconds also exceed the number in
     * a cluster that cannot be read now.
     */
    private void takeOver(Map<GenerationStore, List<Generation>> found) {
        long highest = Math.max(own.number(), highest(found.values().stream().flatMap(List::stream).toList()));
        advanceTo(Math.max(highest + INTERVAL.toSeconds(), clock.instant().getEpochSecond()), found);
        waitsForPredecessor = false;
    }

    private void advanceTo(long number, Map<GenerationStore, List<Generation>> found) {
        store(new OwnGeneration(State.CURRENT, number, UUID.randomUUID().toString()));
        var next = new Generation(own.number(), own.token(), host);
        callEach(List.copyOf(found.keySet()), "write", store -> store.write(next));
    }

    private void store(OwnGeneration next) {
        file.write(next);
        own = next;
    }

    /** Returns the generations of the clusters that could be read. */
    private Map<GenerationStore, List<Generation>> read() {
        var responses = new ConcurrentHashMap<ClusterId, List<Generation>>();
        callEach(stores, "read", store -> responses.put(store.cluster(), store.read()));
        var found = new LinkedHashMap<GenerationStore, List<Generation>>();
        for (var store : stores) {
            var response = responses.get(store.cluster());
            if (response != null) {
                found.put(store, response);
            }
        }
        return found;
    }

    /** Calls the clusters in parallel, so that one that hangs takes only one timeout. */
    private void callEach(List<GenerationStore> clusters, String operation, Call call) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            clusters.forEach(store -> threads.execute(() -> callOne(store, operation, call)));
        }
    }

    private void callOne(GenerationStore store, String operation, Call call) {
        String key = operation + " " + store.cluster();
        try {
            call.on(store);
            failures.remove(key);
        } catch (IOException failed) {
            String error = String.valueOf(failed.getMessage());
            if (!error.equals(failures.put(key, error))) {
                LOG.atWarn()
                        .addKeyValue("cluster", store.cluster())
                        .addKeyValue("operation", operation)
                        .addKeyValue("error", error)
                        .log("failed to access the generation of the data directory in a cluster, will try again");
            }
        }
    }

    private static long highest(List<Generation> generations) {
        return generations.stream().mapToLong(Generation::number).max().orElse(0);
    }

    private static String hostOf(Generation stored) {
        return Printable.line(stored.host());
    }
}
