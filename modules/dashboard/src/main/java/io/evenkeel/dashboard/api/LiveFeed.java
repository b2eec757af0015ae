package io.evenkeel.dashboard.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.util.RawValue;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.events.json.Json;
import io.evenkeel.http.Response;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the state of the fleet as server-sent events.
 *
 * <p>
 * One thread reads the state for all streams, and only while at least one stream is open. Each stream compares the
 * newest state with the state that it last sent, so a slow client skips states and needs no queue. Thread-safe.
 */
final class LiveFeed implements AutoCloseable {

    /**
     * The maximum number of open event streams. The limit leaves the server's remaining connections free for operator
     * commands.
     */
    static final int MAX_STREAMS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(LiveFeed.class);
    private static final Duration PAUSE = Duration.ofMillis(300);
    private static final Duration HEARTBEAT = Duration.ofSeconds(1);
    private static final Reading NOTHING = new Reading(Map.of(), null);

    private final Supplier<Map<String, Object>> source;
    private final InstantSource clock;
    private final Thread reader = Thread.ofPlatform().daemon().name("live-feed").unstarted(this::follow);
    private volatile Reading newest = NOTHING;
    private volatile boolean closed;
    /** The open streams, oldest first. */
    private final List<Subscriber> streams = new ArrayList<>();

    private static final class Subscriber {
        final String name;
        volatile boolean displaced;

        Subscriber(String name) {
            this.name = name;
        }
    }

    /**
     * The result of reading the state.
     *
     * @param parts the JSON of each part, from the last successful read
     * @param problem why the last read failed; null if it succeeded
     */
    private record Reading(Map<String, String> parts, @Nullable String problem) {}

    record Heartbeat(Instant now, @Nullable String problem) {}

    private LiveFeed(Supplier<Map<String, Object>> source, InstantSource clock) {
        this.source = source;
        this.clock = clock;
    }

    /**
     * Starts the reader thread.
     *
     * @param source reads all parts of the state, keyed by name
     */
    static LiveFeed start(Supplier<Map<String, Object>> source, InstantSource clock) {
        var feed = new LiveFeed(source, clock);
        feed.reader.start();
        return feed;
    }

    /** Writes events until the client disconnects, loses its access, or is evicted by a newer stream. */
    void stream(Response.Sink out, String caller, Object hello, BooleanSupplier allowed) throws IOException {
        var subscriber = new Subscriber(caller);
        add(subscriber);
        try {
            send(out, "hello", hello);
            var sent = NOTHING.parts();
            for (var reading = newest; !closed && !subscriber.displaced && allowed.getAsBoolean(); reading =
                    awaitOther(subscriber, reading)) {
                send(out, "heartbeat", new Heartbeat(clock.instant(), reading.problem()));
                var changed = difference(sent, reading.parts());
                if (!changed.isEmpty()) {
                    send(out, sent.isEmpty() ? "snapshot" : "change", changed);
                    sent = reading.parts();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            remove(subscriber);
        }
    }

    private static Map<String, RawValue> difference(Map<String, String> before, Map<String, String> after) {
        var changed = new TreeMap<String, RawValue>();
        Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(key -> !Objects.equals(before.get(key), after.get(key)))
                .forEach(key -> changed.put(key, new RawValue(after.getOrDefault(key, "null"))));
        return changed;
    }

    private static void send(Response.Sink out, String event, Object data) throws IOException {
        out.send("event: " + event + "\ndata: " + json(data) + "\n\n");
    }

    private static String json(Object value) throws JsonProcessingException {
        return new String(Json.bytes(value), UTF_8);
    }

    private void follow() {
        try {
            while (!closed) {
                awaitStream();
                var reading = read();
                publish(reading);
                Thread.sleep(reading.problem() == null ? PAUSE : HEARTBEAT);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Reading read() {
        try {
            var parts = new HashMap<String, String>();
            for (var part : source.get().entrySet()) {
                parts.put(part.getKey(), json(part.getValue()));
            }
            return new Reading(parts, null);
        } catch (ReadFailedException failed) {
            return new Reading(newest.parts(), "Kafka cannot be read: " + failed.getMessage());
        } catch (RuntimeException | JsonProcessingException bug) {
            String problem = "Internal error. See the log of the process that serves this page";
            if (!closed && !Objects.equals(newest.problem(), problem)) {
                LOG.atError().setCause(bug).log("failed to read the status");
            }
            return new Reading(newest.parts(), problem);
        }
    }

    /**
     * Adds a stream, and never rejects it. At the limit, the oldest stream of the caller with the most streams is
     * evicted.
     */
    private synchronized void add(Subscriber subscriber) {
        streams.add(subscriber);
        if (streams.size() > MAX_STREAMS) {
            var counts = new HashMap<String, Integer>();
            streams.forEach(each -> counts.merge(each.name, 1, Integer::sum));
            int most = Collections.max(counts.values());
            var oldest = streams.stream()
                    .filter(each -> counts.getOrDefault(each.name, 0) == most)
                    .findFirst()
                    .orElseThrow();
            oldest.displaced = true;
            streams.remove(oldest);
        }
        notifyAll();
    }

    private synchronized void remove(Subscriber subscriber) {
        streams.remove(subscriber);
    }

    private synchronized void publish(Reading reading) {
        newest = reading;
        notifyAll();
    }

    private synchronized void awaitStream() throws InterruptedException {
        while (streams.isEmpty()) {
            // Discard the cached state of the fleet, which would be outdated if the next stream opens days later.
            newest = NOTHING;
            wait();
        }
    }

    /** Waits for a reading that differs from {@code known}. Returns the same reading when a heartbeat is due. */
    private synchronized Reading awaitOther(Subscriber subscriber, Reading known) throws InterruptedException {
        long deadline = System.nanoTime() + HEARTBEAT.toNanos();
        while (!closed && !subscriber.displaced && newest.equals(known) && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
        return newest;
    }

    @Override
    public synchronized void close() {
        closed = true;
        reader.interrupt();
        notifyAll();
    }
}
