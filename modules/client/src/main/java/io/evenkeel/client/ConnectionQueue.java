package io.evenkeel.client;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which exchange gets the next free connection to one address. Thread-safe.
 *
 * <p>
 * The queue picks the oldest exchange that has at least half of its timeout left. If there is none, it picks the
 * newest. With strict FIFO, an overloaded client would send each request just before its deadline, and all would fail.
 */
final class ConnectionQueue {
    private record Turn(AddressExchange exchange, Instant lateAt, Runnable send) {}

    private final int connections;
    private final InstantSource clock;
    private final Map<AddressExchange, Turn> waiting = new LinkedHashMap<>();
    private final Set<AddressExchange> admitted = new HashSet<>();

    ConnectionQueue(int connections, InstantSource clock) {
        this.connections = connections;
        this.clock = clock;
    }

    /** Runs {@code send} when a connection is free. The exchange keeps its slot until it completes. */
    @SuppressWarnings("FutureReturnValueIgnored") // An outcome never completes exceptionally.
    void add(AddressExchange exchange, Duration timeLeft, Runnable send) {
        synchronized (this) {
            waiting.put(exchange, new Turn(exchange, clock.instant().plus(timeLeft.dividedBy(2)), send));
        }
        exchange.outcome().thenRun(() -> remove(exchange));
        sendNext();
    }

    private void remove(AddressExchange exchange) {
        synchronized (this) {
            waiting.remove(exchange);
            admitted.remove(exchange);
        }
        sendNext();
    }

    private void sendNext() {
        var turn = admitNext();
        if (turn != null) {
            turn.send().run();
        }
    }

    private synchronized @Nullable Turn admitNext() {
        if (admitted.size() == connections) {
            return null;
        }
        var now = clock.instant();
        Turn next = null;
        for (var turn : waiting.values()) {
            next = turn;
            if (now.isBefore(turn.lateAt())) {
                break;
            }
        }
        if (next != null) {
            waiting.remove(next.exchange());
            admitted.add(next.exchange());
        }
        return next;
    }
}
