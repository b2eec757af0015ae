package io.evenkeel.probe.http;

import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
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
 * The HTTP client for probes. It sends GET requests with a single deadline that covers name resolution, connecting, TLS
 * and reading the whole body. It follows no redirects and uses no proxies. It is built on HttpCore, because the HTTP
 * clients of the JDK and of Apache report false failures with thousands of targets.
 *
 * <p>
 * Credentials and the client certificate are sent only to URLs in their {@link CredentialScope}. A failure of the
 * network or the server is returned as a {@link ProbeResponse.Failed}. An exception means that the agent itself has
 * failed, and proves nothing about the server.
 *
 * <p>
 * Connections are kept open as long as the process has enough {@linkplain OpenFiles file descriptors} left. The client
 * is thread-safe. Each call blocks, so call it from virtual threads.
 */
public final class ProbeHttp implements AutoCloseable {

    /** Longer bodies are truncated. Even the state of a large cluster is far smaller. */
    private static final int MAX_BYTES = 32 * 1024 * 1024;
    private static final int MAX_BRIEF_BYTES = 32 * 1024;

    private final Credentials credentials;
    private final Tls tls;
    private final IdleConnections connections;
    private final HostResolver names;
    private final Reuse reuse;

    /** Whether a request uses an idle connection, and whether it is retried on a new one if that connection is dead. */
    private enum Reuse {
        NEVER, WITH_REPEAT, WITHOUT_REPEAT
    }

    private record Tls(Supplier<SSLContext> identified, Supplier<SSLContext> anonymous) {

        static Tls of(Credentials credentials) {
            var identified = TlsTrust.context(credentials);
            return new Tls(identified,
                    credentials.certificate() == null
                            ? identified
                            : TlsTrust.context(new Credentials(RequestCredentials.NONE, credentials.caFile())));
        }
    }

    /**
     * Creates a client. Connections are opened on demand.
     *
     * @param connectionsPerTarget the number of idle connections to keep per host and port, which should match the
     *     number of concurrent requests. 0 opens a new connection for each request
     * @throws IllegalArgumentException if the CA file cannot be used
     */
    public ProbeHttp(Credentials credentials, int connectionsPerTarget) {
        this(credentials, connectionsPerTarget, new HostResolver());
    }

    ProbeHttp(Credentials credentials, int connectionsPerTarget, HostResolver names) {
        this(credentials, Tls.of(credentials), new IdleConnections(connectionsPerTarget, OpenFiles.OWN::isRoomy), names,
                Reuse.WITH_REPEAT);
    }

    private ProbeHttp(Credentials credentials, Tls tls, IdleConnections connections, HostResolver names, Reuse reuse) {
        this.credentials = credentials;
        this.tls = tls;
        this.connections = connections;
        this.names = names;
        this.reuse = reuse;
    }

    /**
     * Returns a view of this client that opens a new connection for each request. The connection then joins the shared
     * pool if there is room. Closing this client also closes the view.
     */
    public ProbeHttp alwaysConnecting() {
        return new ProbeHttp(credentials, tls, connections, names, Reuse.NEVER);
    }

    /** Returns a view of this client that never retries a request, so that every failure can be counted. */
    public ProbeHttp withoutRepeats() {
        return reuse == Reuse.NEVER ? this : new ProbeHttp(credentials, tls, connections, names, Reuse.WITHOUT_REPEAT);
    }

    /**
     * Returns a client for one other URL, which opens a new connection to one of these IP addresses for each request.
     *
     * @param configured the only URL that receives the credentials
     */
    public ProbeHttp resolving(String configured, Collection<String> addresses) {
        var fixed = addresses.stream().map(InetAddress::ofLiteral).toArray(InetAddress[]::new);
        return new ProbeHttp(credentials.sentTo(List.of(configured)), tls, connections, new HostResolver(_ -> fixed),
                Reuse.NEVER);
    }

    /**
     * Registers a listener that is called whenever the server at a URL drops an idle connection. It replaces any
     * earlier listener. A dropped connection is not yet a failure, but it is a reason to probe.
     *
     * @param whenDropped may be called on any thread, and must not block
     */
    public void watch(String url, Runnable whenDropped) {
        target(url).ifPresent(target -> connections.watch(target.name(), whenDropped));
    }

    /** Removes the listener and closes the idle connections, unless another listener has replaced it. */
    public void unwatch(String url, Runnable whenDropped) {
        target(url).ifPresent(target -> connections.unwatch(target.name(), whenDropped));
    }

    /** Returns empty if the text is not a URL with a host. */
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
     * Sends a request. If an idle connection turns out to be dead, the request is retried once on a new connection.
     *
     * @param timeout the total timeout, including the retry
     * @throws IllegalArgumentException if the URL is not http or https
     * @throws IllegalStateException if the agent itself fails, or the thread is interrupted
     */
    public ProbeResponse get(String url, String path, Duration timeout) {
        return get(Elasticsearch.uri(url, path), credentials.areWithheldFrom(url), timeout, MAX_BYTES);
    }

    /**
     * Sends a request whose response does not grow with the cluster. The body is limited to 32 KiB, because thousands
     * of these requests may be in flight.
     */
    public ProbeResponse getBrief(String url, String path, Duration timeout) {
        return get(Elasticsearch.uri(url, path), credentials.areWithheldFrom(url), timeout, MAX_BRIEF_BYTES);
    }

    /** Sends a request to a server outside the cluster, without credentials. */
    public ProbeResponse get(URI url, Duration timeout) {
        return get(url, credentials.hasSecret(), timeout, MAX_BRIEF_BYTES);
    }

    private ProbeResponse get(URI url, boolean withheld, Duration timeout, int maxBytes) {
        var target = Target.of(url);
        if (target.isEmpty()) {
            return new ProbeResponse.Failed(FailureReason.OTHER, OneLine.line("no host in " + url));
        }
        // Build the request before the clock starts. It may read a password from a slow store, which is not the
        // server's fault.
        var request = request(url, target.get(), withheld ? RequestCredentials.NONE : credentials.auth());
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
            return ProbeResponse.NEEDS_CREDENTIALS;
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

    private static HttpRequest request(URI url, Target target, RequestCredentials auth) {
        String query = url.getRawQuery();
        String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        var request = new BasicHttpRequest("GET", query == null ? path : path + "?" + query);
        request.setHeader(HttpHeaders.HOST, target.authority());
        request.setHeader(HttpHeaders.USER_AGENT, "evenkeel-probe");
        request.setHeader(HttpHeaders.ACCEPT, "application/json");
        auth.headers("GET", url, new byte[0]).forEach(request::setHeader);
        return request;
    }

    /** The scheme, host and port of a URL. */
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

    /**
     * One HTTP request with its deadline. It is sent a second time if the idle connection that it used first turns out
     * to be dead.
     */
    private final class Attempt {

        private final Target target;
        private final HttpRequest request;
        private final boolean withheld;
        private final Duration timeout;
        private final long deadline;
        private final int maxBytes;
        /** The TLS engine of the newest connection that this attempt has opened, if that connection is encrypted. */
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

        /**
         * Returns whether the client certificate is withheld. Such a request needs its own connection, because a
         * connection keeps the identity of its handshake.
         */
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
                var exchange = ProbeExchange.start(connection, request, maxBytes);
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
         * Checks whether the server expects TLS. Such a server closes the connection when it receives plain HTTP, which
         * must not be mistaken for a dead server.
         */
        boolean wouldWorkWithTls(URI url) {
            if (target.secure()) {
                return false;
            }
            var secured = new Target(true, target.host(), target.port(), target.authority());
            var anonymous = new Attempt(secured, request(url, secured, RequestCredentials.NONE), true, timeout,
                    deadline, maxBytes);
            return switch (anonymous.send(Optional.empty())) {
                case ProbeResponse.Response _ -> true;
                case ProbeResponse.Failed failed ->
                    Failures.isFromTlsServer(failed) || failed.equals(ProbeResponse.NEEDS_CREDENTIALS);
            };
        }

        /**
         * Connects to the first address of the host that accepts the connection. The remaining time is split evenly
         * among the remaining addresses.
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
                    // Report a connect timeout in preference to later errors. A later address may be one that this
                    // agent can never reach, such as an IPv6 address.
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
                return ProbeResponse.NEEDS_CREDENTIALS;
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
