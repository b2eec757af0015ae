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

/** Resolves host names, with a deadline, and remembers their last addresses. For many threads. */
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

    /** Asks the operating system; may block for long. */
    interface Lookup {
        InetAddress[] addresses(String host) throws UnknownHostException;
    }

    /**
     * The addresses of a host.
     *
     * @param all in the order in which to try them
     * @param problem why the name does not resolve now, so that these are its last addresses; null if it does
     */
    record Resolved(List<InetAddress> all, @Nullable UnknownHostException problem) {}

    /**
     * All addresses of a host. Takes half of the time at most, since the other half is for the connection.
     *
     * @param endNanos by {@link System#nanoTime}
     * @throws UnknownHostException when the name has never resolved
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
     * Name resolution can't be interrupted. At the deadline its thread is abandoned. It is a platform thread, since it
     * would block the carriers of virtual ones.
     */
    private CompletableFuture<List<InetAddress>> start(String host) {
        var found = new CompletableFuture<List<InetAddress>>();
        Thread.ofPlatform().daemon().name("resolve").start(() -> {
            try {
                found.complete(List.of(lookup.addresses(host)));
            } catch (Throwable e) {
                found.completeExceptionally(e);
            } finally {
                running.remove(host);
            }
        });
        return found;
    }
}
