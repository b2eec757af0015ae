package io.evenkeel.probe.http;

import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.elasticsearch.login.Login;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.CancelledKeyException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.reactor.IOSession;
import org.jspecify.annotations.Nullable;

/**
 * GET with one deadline for name resolution, connect, TLS and the last byte of the body. No redirects, no proxies. The
 * login and the client certificate go only to their {@link LoginScope}. A failure of the network or the server is a
 * {@link ProbeResponse.Failed}; an exception is a failure of the agent itself and says nothing about the server.
 * Connections are kept open while the process may open enough {@linkplain OpenFiles files}. For many threads; each call
 * blocks, so call it from virtual threads.
 */
public final class ProbeHttp implements AutoCloseable {

    /** A longer body is cut. The state of a large cluster is far smaller. */
    private static final int MAX_BYTES = 32 * 1024 * 1024;
    private static final int MAX_BRIEF_BYTES = 32 * 1024;

    private final Credentials credentials;
    private final Tls tls;
    private final Connections connections;
    private final HostResolver names;
    private final Reuse reuse;

    /** Whether a request takes an idle connection, and is repeated over a new one if that is dead. */
    private enum Reuse {
        NEVER, WITH_REPEAT, WITHOUT_REPEAT
    }

    private record Tls(Supplier<SSLContext> identified, Supplier<SSLContext> anonymous) {

        static Tls of(Credentials credentials) {
            var identified = TlsTrust.context(credentials);
            return new Tls(identified,
                    credentials.certificate() == null
                            ? identified
                            : TlsTrust.context(new Credentials(Login.NONE, credentials.caFile())));
        }
    }

    /**
     * Opens no connection yet.
     *
     * @param connectionsPerTarget idle connections kept to one host and port, as many as there are concurrent requests;
     *     0 opens a connection for each request
     * @throws IllegalArgumentException when the CA file can't be used
     */
    public ProbeHttp(Credentials credentials, int connectionsPerTarget) {
        this(credentials, connectionsPerTarget, new HostResolver());
    }

    ProbeHttp(Credentials credentials, int connectionsPerTarget, HostResolver names) {
        this(credentials, Tls.of(credentials), new Connections(connectionsPerTarget, OpenFiles.OWN::isRoomy), names,
                Reuse.WITH_REPEAT);
    }

    private ProbeHttp(Credentials credentials, Tls tls, Connections connections, HostResolver names, Reuse reuse) {
        this.credentials = credentials;
        this.tls = tls;
        this.connections = connections;
        this.names = names;
        this.reuse = reuse;
    }

    /**
     * The same client, but each request opens a connection, which this one keeps if it has none. This one closes both.
     */
    public ProbeHttp alwaysConnecting() {
        return new ProbeHttp(credentials, tls, connections, names, Reuse.NEVER);
    }

    /** The same client, but it repeats no request. So each failure can be counted. */
    public ProbeHttp withoutRepeats() {
        return reuse == Reuse.NEVER ? this : new ProbeHttp(credentials, tls, connections, names, Reuse.WITHOUT_REPEAT);
    }

    /**
     * A client for one other URL, whose requests each open a connection to one of these IP addresses.
     *
     * @param configured it gets the login
     */
    public ProbeHttp resolving(String configured, Collection<String> addresses) {
        var fixed = addresses.stream().map(InetAddress::ofLiteral).toArray(InetAddress[]::new);
        return new ProbeHttp(credentials.sentTo(List.of(configured)), tls, connections, new HostResolver(_ -> fixed),
                Reuse.NEVER);
    }

    /**
     * Calls a listener, instead of an earlier one, each time the server of a URL drops an idle connection. That is no
     * failure yet, but a reason to probe.
     *
     * @param whenDropped called on any thread, must not block
     */
    public void watch(String url, Runnable whenDropped) {
        target(url).ifPresent(target -> connections.watch(target.name(), whenDropped));
    }

    /** Removes the listener and closes the idle connections, unless another listener has taken its place. */
    public void unwatch(String url, Runnable whenDropped) {
        target(url).ifPresent(target -> connections.unwatch(target.name(), whenDropped));
    }

    /** Empty when the text is no URL with a host. */
    private static Optional<Target> target(String url) {
        try {
            return Target.of(URI.create(url));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    public Credentials credentials() {
        return credentials;
    }

    /** Number of idle connections. */
    public int idleConnections() {
        return connections.size();
    }

    /**
     * Sends a request. If an idle connection turns out to be dead, the request is repeated once over a new one.
     *
     * @param timeout for everything, the repetition included
     * @throws IllegalArgumentException when the URL is not http or https
     * @throws IllegalStateException when the agent itself fails, or the thread is interrupted
     */
    public ProbeResponse get(String url, String path, Duration timeout) {
        return get(Elasticsearch.uri(url, path), credentials.areWithheldFrom(url), timeout, MAX_BYTES);
    }

    /** The same for a response that does not grow with the cluster. Thousands of these may be read at once. */
    public ProbeResponse getBrief(String url, String path, Duration timeout) {
        return get(Elasticsearch.uri(url, path), credentials.areWithheldFrom(url), timeout, MAX_BRIEF_BYTES);
    }

    /** The same for a server outside the cluster, which gets no login. */
    public ProbeResponse get(URI url, Duration timeout) {
        return get(url, credentials.hasSecret(), timeout, MAX_BRIEF_BYTES);
    }

    private ProbeResponse get(URI url, boolean withheld, Duration timeout, int maxBytes) {
        var target = Target.of(url);
        if (target.isEmpty()) {
            return new ProbeResponse.Failed(FailureReason.OTHER, OneLine.line("no host in " + url));
        }
        // This may read a password from a slow store, which is no fault of the server.
        var request = request(url, target.get(), withheld ? Login.NONE : credentials.login());
        long deadline = System.nanoTime() + timeout.toNanos();
        var attempt = new Attempt(target.get(), request, withheld, timeout, deadline, maxBytes);
        connections.requireOpen();
        var idle = reuse == Reuse.NEVER || attempt.hidesCertificate()
                ? Optional.<IOSession>empty()
                : connections.take(target.get().name());
        var response = attempt.send(idle);
        boolean dead = idle.isPresent() && response instanceof ProbeResponse.Failed failed
                && failed.reason() != FailureReason.READ_TIMEOUT;
        if (dead) {
            connections.dropped(target.get().name());
            response = reuse == Reuse.WITHOUT_REPEAT || System.nanoTime() - deadline >= 0
                    ? response
                    : attempt.send(Optional.empty());
        }
        if (withheld && response instanceof ProbeResponse.Response(int status, _) && (status == 401 || status == 403)) {
            return ProbeResponse.NEEDS_LOGIN;
        }
        return response instanceof ProbeResponse.Failed(var reason, _) && reason == FailureReason.RESET
                && attempt.wouldWorkWithTls(url)
                        ? new ProbeResponse.Failed(FailureReason.TLS, "the server expects https, but the URL is http")
                        : response;
    }

    @Override
    public void close() {
        connections.close();
    }

    private static HttpRequest request(URI url, Target target, Login login) {
        String query = url.getRawQuery();
        String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        var request = new BasicHttpRequest("GET", query == null ? path : path + "?" + query);
        request.setHeader(HttpHeaders.HOST, target.authority());
        request.setHeader(HttpHeaders.USER_AGENT, "evenkeel-probe");
        request.setHeader(HttpHeaders.ACCEPT, "application/json");
        login.headers("GET", url, new byte[0]).forEach(request::setHeader);
        return request;
    }

    /** Where a URL leads. */
    private record Target(boolean secure, String host, int port, String authority) {

        static Optional<Target> of(URI url) {
            if (url.getHost() == null) {
                return Optional.empty();
            }
            boolean secure = "https".equalsIgnoreCase(url.getScheme());
            int defaultPort = secure ? 443 : 80;
            int port = url.getPort() >= 0 ? url.getPort() : defaultPort;
            return Optional.of(new Target(secure, url.getHost(), port,
                    url.getPort() >= 0 ? url.getHost() + ":" + port : url.getHost()));
        }

        String name() {
            return (secure ? "https://" : "http://") + authority;
        }
    }

    /** One request, which may be sent twice. */
    private final class Attempt {

        private final Target target;
        private final HttpRequest request;
        private final boolean withheld;
        private final Duration timeout;
        private final long deadline;
        private final int maxBytes;
        /** Of the newest connection that this attempt has opened, if that is encrypted. */
        private volatile @Nullable SSLEngine engine;

        private Attempt(Target target, HttpRequest request, boolean withheld, Duration timeout, long deadline,
                int maxBytes) {
            this.target = target;
            this.request = request;
            this.withheld = withheld;
            this.timeout = timeout;
            this.deadline = deadline;
            this.maxBytes = maxBytes;
        }

        /** Such a request needs a connection of its own, because a connection keeps the identity of its handshake. */
        boolean hidesCertificate() {
            return withheld && credentials.certificate() != null;
        }

        ProbeResponse send(Optional<IOSession> idle) {
            IOSession connection = null;
            try {
                connection = idle.isPresent() ? idle.get() : connect();
                if (idle.isEmpty() && target.secure()) {
                    Connector.startTls(connection, (withheld ? tls.anonymous() : tls.identified()).get(),
                            new HttpHost(target.host(), target.port()), deadline, created -> engine = created);
                }
                var exchange = Exchange.start(connection, request, maxBytes);
                var response = Connector.await(exchange.response(), deadline);
                if (exchange.isReusable() && !hidesCertificate()) {
                    connections.keep(target.name(), connection);
                } else {
                    Connector.close(connection);
                }
                return response;
            } catch (IOException | HttpException | RuntimeException e) {
                abort(connection);
                return failed(e, connection != null);
            } catch (InterruptedException e) {
                abort(connection);
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted", e);
            }
        }

        /**
         * A server that expects TLS closes the connection when it gets plain HTTP. That must not look like its death.
         */
        boolean wouldWorkWithTls(URI url) {
            if (target.secure()) {
                return false;
            }
            var secured = new Target(true, target.host(), target.port(), target.authority());
            var anonymous = new Attempt(secured, request(url, secured, Login.NONE), true, timeout, deadline, maxBytes);
            return switch (anonymous.send(Optional.empty())) {
                case ProbeResponse.Response _ -> true;
                case ProbeResponse.Failed failed ->
                    Failures.isFromTlsServer(failed) || failed.equals(ProbeResponse.NEEDS_LOGIN);
            };
        }

        /**
         * A name may have several addresses: the first that takes the connection counts. Each gets its share of the
         * time.
         */
        private IOSession connect() throws IOException, HttpException, InterruptedException {
            IOException failure = new IOException("no address of " + target.host());
            var resolved = names.of(target.host(), deadline);
            int left = resolved.all().size();
            for (var address : resolved.all()) {
                long now = System.nanoTime();
                long until = now + (deadline - now) / left--;
                try {
                    return Connector.connect(new InetSocketAddress(address, target.port()), target.secure(), until);
                } catch (IOException e) {
                    // Keep a timeout: a later address may be one that this agent can never reach, such as IPv6.
                    if (Failures.classify(failure, false) != FailureReason.CONNECT_TIMEOUT) {
                        failure = e;
                    }
                }
            }
            throw resolved.problem() == null ? failure : resolved.problem();
        }

        private static void abort(@Nullable IOSession connection) {
            if (connection != null) {
                connection.close(CloseMode.IMMEDIATE);
            }
        }

        private ProbeResponse failed(Exception e, boolean connected) {
            if (Failures.outOfFiles(e)) {
                throw new IllegalStateException("the agent may open no more files, raise its limit (ulimit -n)", e);
            }
            if (e instanceof IllegalStateException && !(e instanceof CancelledKeyException)) {
                throw new IllegalStateException("the agent's HTTP client failed", e);
            }
            var reason = Failures.classify(e, connected);
            var opened = engine;
            boolean asked = opened != null && ClientKeys.wasAsked(opened);
            if (asked && hidesCertificate() && (reason == FailureReason.RESET || reason == FailureReason.TLS)) {
                return ProbeResponse.NEEDS_LOGIN;
            }
            if (asked && reason == FailureReason.RESET) {
                return new ProbeResponse.Failed(FailureReason.TLS,
                        "the server asked for a client certificate and closed the connection. Check clientCertificate");
            }
            return switch (reason) {
                case READ_TIMEOUT, CONNECT_TIMEOUT ->
                    new ProbeResponse.Failed(connected ? FailureReason.READ_TIMEOUT : FailureReason.CONNECT_TIMEOUT,
                            (connected ? "connected, but no complete response within " : "not connected within ")
                                    + timeout.toMillis() + " ms");
                default -> new ProbeResponse.Failed(reason, OneLine.of(e));
            };
        }
    }
}
