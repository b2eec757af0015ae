package io.evenkeel.probe.reliability;

import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.events.url.HttpUrl;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.http.ProbeResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Checks whether a reference is reachable. A reference is an address outside all clusters, which the agent probes to
 * detect that it has lost its own network connection. Thread-safe.
 */
public final class Reference implements AutoCloseable {

    /** Failure reasons that can occur only if the server responded. */
    private static final Set<FailureReason> RESPONSES = EnumSet.of(FailureReason.TLS, FailureReason.BODY_MISMATCH);

    private final ProbeHttp http = new ProbeHttp(Credentials.NONE, 1);

    /**
     * Parses the address of a reference.
     *
     * @return {@code http(s)://host[:port][/path]} or {@code tcp://host:port}
     * @throws IllegalArgumentException if the text has neither form
     */
    public static URI address(String text) {
        return HttpUrl.parse(text).orElseGet(() -> tcpAddress(text));
    }

    private static URI tcpAddress(String text) {
        var url = URI.create(text);
        if (!"tcp".equalsIgnoreCase(url.getScheme()) || url.getUserInfo() != null || url.getPort() < 1
                || url.getPort() > HttpUrl.MAX_PORT) {
            throw new IllegalArgumentException(
                    "must be http://host, https://host or tcp://host:port, was '" + text + "'");
        }
        return url;
    }

    /** Returns whether the address responds: over HTTP with any status, or over TCP by accepting a connection. */
    public boolean isReachable(URI address, Duration timeout) {
        if ("tcp".equalsIgnoreCase(address.getScheme())) {
            return connects(address, timeout);
        }
        return switch (http.get(address, timeout)) {
            case ProbeResponse.Response _ -> true;
            case ProbeResponse.Failed(var reason, _) -> RESPONSES.contains(reason);
        };
    }

    @Override
    public void close() {
        http.close();
    }

    /**
     * Connects on a separate thread, because name resolution cannot be interrupted. The thread is abandoned after the
     * timeout.
     */
    private static boolean connects(URI address, Duration timeout) {
        var connected = new CompletableFuture<Boolean>();
        Thread.ofPlatform().daemon().name("reference").start(() -> {
            try (var socket = new Socket()) {
                socket.connect(new InetSocketAddress(address.getHost(), address.getPort()), (int) timeout.toMillis());
                connected.complete(true);
            } catch (IOException | RuntimeException _) {
                connected.complete(false);
            }
        });
        try {
            return connected.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("internal error of the agent while connecting", e.getCause());
        }
    }
}
