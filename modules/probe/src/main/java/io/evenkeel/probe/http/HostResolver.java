package io.evenkeel.probe.http;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Resolves host names within a deadline, and falls back to the last known addresses on failure. Thread-safe. */
final class HostResolver {

    private static final Pattern LITERAL = Pattern.compile("[0-9.]+|\\[?[0-9A-Fa-f:.%]*:.*");

    private final Lookup lookup;
    private final Map<String, List<InetAddress>> last = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<List<InetAddress>>> running = new ConcurrentHashMap<>();

    HostResolver() {
        this(InetAddress::getAllByName);
    }

    HostResolver(Lookup lookup) {
        this.lookup = lookup;
    }

    /** Queries the operating system's resolver, which may block for a long time. */
    interface Lookup {
        InetAddress[] addresses(String host) throws UnknownHostException;
    }

    /**
     * The addresses of a host.
     *
     * @param all the addresses, in the order in which to try them
     * @param problem why the name currently does not resolve, in which case these are its last known addresses. Null if
     *     it resolves
     */
    record Resolved(List<InetAddress> all, @Nullable UnknownHostException problem) {}

    /**
     * Returns all addresses of a host. Uses at most half of the remaining time, to leave the rest for the connection.
     *
     * @param endNanos the deadline, on the clock of {@link System#nanoTime}
     * @throws UnknownHostException if the name has never been resolved
     */
    Resolved of(String host, long endNanos) throws UnknownHostException, InterruptedException {
        if (LITERAL.matcher(host).matches()) {
            return new Resolved(List.of(InetAddress.getByName(host)), null);
        }
        try {
            var found = resolved(host, endNanos);
            last.put(host, found);
            return new Resolved(found, null);
        } catch (UnknownHostException e) {
            var known = last.get(host);
            if (known == null) {
                throw e;
            }
            return new Resolved(known, e);
        }
    }

    private List<InetAddress> resolved(String host, long endNanos) throws UnknownHostException, InterruptedException {
        var found = running.computeIfAbsent(host, this::start);
        try {
            return found.get((endNanos - System.nanoTime()) / 2, TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw (UnknownHostException) new UnknownHostException("no address of " + host + " in time").initCause(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownHostException unknown) {
                throw unknown;
            }
            throw new IllegalStateException("the agent failed to resolve " + host, e.getCause());
        }
    }

    /**
     * Starts a lookup on its own thread, which is abandoned at the deadline because name resolution cannot be
     * interrupted. It is a platform thread, because a lookup would block the carrier of a virtual thread.
     */
    private CompletableFuture<List<InetAddress>> start(String host) {
        var found = new CompletableFuture<List<InetAddress>>();
        Thread.ofPlatform().daemon().name("resolve").start(() -> {
            try {
                found.complete(lookUp(host));
            } catch (Throwable e) {
                found.completeExceptionally(e);
            }
        });
        return found;
    }

    /** Forgets the lookup before its callers get the result. Otherwise their next call could get that result again. */
    private List<InetAddress> lookUp(String host) throws UnknownHostException {
        try {
            return List.of(lookup.addresses(host));
        } finally {
            running.remove(host);
        }
    }
}
