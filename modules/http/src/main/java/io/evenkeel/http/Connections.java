package io.evenkeel.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * The open connections of one port. A connection is waiting unless its request is being answered. It may wait for a
 * handshake, a request, a free handler, or a slow reader. The server closes a waiting connection when it times out, or
 * to make room for a new one. Jetty's own limits are not enough. Each byte resets its timeout, and at its connection
 * limit it stops accepting.
 */
final class Connections implements Connection.Listener {

    private final int limit;
    private final Duration patience;
    private final Scheduler scheduler;
    private final Semaphore turns;
    private final Map<EndPoint, Caller> open = new HashMap<>();
    /** The one that has waited longest is first. */
    private final SequencedSet<Caller> waiting = new LinkedHashSet<>();

    Connections(Port port, Duration patience, Scheduler scheduler) {
        this.limit = port.maxConnections();
        this.patience = patience;
        this.scheduler = scheduler;
        this.turns = new Semaphore(port.maxAnswers(), true);
    }

    @Override
    public void onOpened(Connection connection) {
        var socket = connection.getEndPoint();
        // With TLS, Jetty reports a second connection inside the first.
        if (!(socket instanceof EndPoint.Wrapper)) {
            if (socket.getRemoteSocketAddress() instanceof InetSocketAddress remote) {
                admit(new Caller(socket, remote.getAddress())).ifPresent(Caller::close);
            } else {
                socket.close();
            }
        }
    }

    @Override
    public void onClosed(Connection connection) {
        forget(connection.getEndPoint());
    }

    /** Empty if the connection is closed. */
    synchronized Optional<Caller> of(EndPoint endPoint) {
        return endPoint instanceof EndPoint.Wrapper tls ? of(tls.unwrap()) : Optional.ofNullable(open.get(endPoint));
    }

    /** Returns the connection that must make room. */
    private synchronized Optional<Caller> admit(Caller caller) {
        open.put(caller.socket, caller);
        caller.startWaiting(patience);
        if (open.size() <= limit) {
            return Optional.empty();
        }
        var counts = new HashMap<InetAddress, Integer>();
        waiting.forEach(other -> counts.merge(other.address, 1, Integer::sum));
        int most = counts.values().stream().max(Integer::compare).orElseThrow();
        var oldest = waiting.stream().filter(other -> counts.getOrDefault(other.address, 0) == most).findFirst();
        oldest.ifPresent(other -> forget(other.socket));
        return oldest;
    }

    private synchronized void forget(EndPoint socket) {
        var caller = open.remove(socket);
        if (caller != null) {
            caller.stopWaiting();
            if (caller.queued != null) {
                caller.queued.interrupt();
            }
        }
    }

    /** One connection. The lock of {@link Connections} guards its state. */
    final class Caller {

        private final EndPoint socket;
        private final InetAddress address;
        private Scheduler.@Nullable Task timeout;
        private @Nullable Thread queued;

        private Caller(EndPoint socket, InetAddress address) {
            this.socket = socket;
            this.address = address;
        }

        String address() {
            return address.getHostAddress();
        }

        /** Starts the time for the next request, or for a write. */
        void startWaiting() {
            startWaiting(patience);
        }

        /** The time of a request counts from its first byte, so that a connection that was idle gets all of it. */
        void awaitBody(long beginNanos) {
            startWaiting(patience.minusNanos(System.nanoTime() - beginNanos));
        }

        private void startWaiting(Duration time) {
            synchronized (Connections.this) {
                stopWaiting();
                if (open.containsKey(socket)) {
                    waiting.add(this);
                    timeout = scheduler.schedule(this::close, time);
                }
            }
        }

        void stopWaiting() {
            synchronized (Connections.this) {
                waiting.remove(this);
                if (timeout != null) {
                    timeout.cancel();
                }
            }
        }

        /** Runs the handler when it is the turn of this connection. */
        Response answer(Supplier<Response> handler) throws IOException, InterruptedException {
            setQueued(Thread.currentThread());
            turns.acquire();
            try {
                synchronized (Connections.this) {
                    setQueued(null);
                    stopWaiting();
                }
                return handler.get();
            } finally {
                turns.release();
            }
        }

        /** Ends early if the connection is closed. */
        void pause(Duration time) throws IOException, InterruptedException {
            startWaiting();
            setQueued(Thread.currentThread());
            Thread.sleep(time);
            setQueued(null);
        }

        private void setQueued(@Nullable Thread thread) throws ClosedChannelException {
            synchronized (Connections.this) {
                if (!open.containsKey(socket)) {
                    throw new ClosedChannelException();
                }
                queued = thread;
            }
        }

        /** With a cause, Jetty also fails the read or write that is pending. */
        void close() {
            socket.close(new ClosedChannelException());
        }
    }
}
