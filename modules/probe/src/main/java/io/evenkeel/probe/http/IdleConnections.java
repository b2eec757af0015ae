package io.evenkeel.probe.http;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.hc.core5.reactor.IOSession;

/**
 * A pool of idle HTTP connections per server (scheme, host and port), which notifies a listener as soon as a server
 * drops one. HttpCore's own pool cannot open a new connection while an idle one exists, and can lose a slot when a
 * request is cancelled. Thread-safe.
 */
final class IdleConnections implements AutoCloseable {

    private final Map<String, Deque<IOSession>> idle = new HashMap<>();
    private final Map<String, Runnable> listeners = new HashMap<>();
    private final int perTarget;
    private final BooleanSupplier room;
    private boolean closed;

    /**
     * Creates an empty pool.
     *
     * @param perTarget the maximum number of idle connections per target. 0 disables pooling
     * @param room whether the process can afford to keep another connection open
     */
    IdleConnections(int perTarget, BooleanSupplier room) {
        this.perTarget = perTarget;
        this.room = room;
    }

    /**
     * Registers a listener that is called whenever the target drops an idle connection. It replaces any earlier
     * listener.
     *
     * @param whenDropped may be called on any thread, and must not block
     */
    synchronized void watch(String target, Runnable whenDropped) {
        listeners.put(target, whenDropped);
    }

    /** Removes the listener and closes the target's idle connections, unless another listener has replaced it. */
    synchronized void unwatch(String target, Runnable whenDropped) {
        if (listeners.remove(target, whenDropped)) {
            var waiting = idle.remove(target);
            if (waiting != null) {
                waiting.forEach(Connector::close);
            }
        }
    }

    /**
     * Removes and returns the most recently used connection, which the caller then owns.
     *
     * @throws IllegalStateException if the pool is closed
     */
    synchronized Optional<IOSession> take(String target) {
        requireOpen();
        var waiting = idle.get(target);
        if (waiting == null) {
            return Optional.empty();
        }
        var last = waiting.removeLast();
        if (waiting.isEmpty()) {
            idle.remove(target);
        }
        return Optional.of(last);
    }

    /** Throws {@link IllegalStateException} if the pool is closed. */
    synchronized void requireOpen() {
        if (closed) {
            throw new IllegalStateException("HTTP client is closed");
        }
    }

    /** Keeps a connection for the next request, or closes it if the pool is full. */
    void keep(String target, IOSession connection) {
        if (room.getAsBoolean() && add(target, connection)) {
            Connector.whenClosed(connection, () -> closed(target, connection));
        } else {
            Connector.close(connection);
        }
    }

    private synchronized boolean add(String target, IOSession connection) {
        if (closed || perTarget == 0) {
            return false;
        }
        var waiting = idle.computeIfAbsent(target, _ -> new ArrayDeque<>(1));
        if (waiting.size() >= perTarget) {
            return false;
        }
        waiting.addLast(connection);
        return true;
    }

    /** Notifies the listener if the connection was idle. For a connection in use, the request fails instead. */
    private void closed(String target, IOSession connection) {
        if (remove(target, connection)) {
            dropped(target);
        }
    }

    private synchronized boolean remove(String target, IOSession connection) {
        var waiting = idle.get(target);
        if (waiting == null || !waiting.remove(connection)) {
            return false;
        }
        if (waiting.isEmpty()) {
            idle.remove(target);
        }
        return true;
    }

    /** Reports that an idle connection turned out to be dead. */
    void dropped(String target) {
        Runnable listener;
        synchronized (this) {
            listener = listeners.get(target);
        }
        if (listener != null) {
            listener.run();
        }
    }

    /** How many connections are idle. */
    synchronized int size() {
        return idle.values().stream().mapToInt(Deque::size).sum();
    }

    /** Closes the idle connections. Requests in flight are left to finish. */
    @Override
    public synchronized void close() {
        closed = true;
        listeners.clear();
        idle.values().forEach(waiting -> waiting.forEach(Connector::close));
        idle.clear();
    }
}
