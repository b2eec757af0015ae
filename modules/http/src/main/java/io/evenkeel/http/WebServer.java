package io.evenkeel.http;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;

/**
 * Serves one {@link Port} over HTTP/1.1, within the limits of that port. The handler gets only complete requests, on
 * virtual threads, and may block.
 */
public final class WebServer implements AutoCloseable {

    /** How long a caller may be idle, and may take for a handshake, a whole request, or the reading of a response. */
    public static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Jetty's threads accept, parse and encrypt. They never wait for a caller or a handler. */
    private static final int THREADS = 6;
    /** Connections that are accepted before others have made room. More wait in the backlog, outside the heap. */
    private static final int ARRIVING = 8;
    private static final int BACKLOG = 1024;
    /** Otherwise the kernel keeps up to 4 MiB for each caller that does not read. */
    private static final int SEND_BUFFER_BYTES = 64 * 1024;

    private final Server jetty;
    private final ServerConnector connector;
    private final ExecutorService exchanges = Executors.newVirtualThreadPerTaskExecutor();

    private WebServer(Port port, @Nullable SSLContext tls, Function<Request, Response> handler) {
        var threads = new QueuedThreadPool(THREADS, 3);
        threads.setName("http-" + port);
        threads.setReservedThreads(0);
        jetty = new Server(threads);
        connector = new ServerConnector(jetty, 1, 1,
                AbstractConnectionFactory.getFactories(encryption(tls), protocol(port)));
        connector.setAcceptQueueSize(BACKLOG);
        connector.setAcceptedSendBufferSize(SEND_BUFFER_BYTES);
        var connections = new Connections(port, PATIENCE, connector.getScheduler());
        connector.addEventListener(connections);
        jetty.addConnector(connector);
        jetty.addBean(new NetworkConnectionLimit(port.maxConnections() + ARRIVING, connector));
        jetty.setErrorHandler(WebServer::refuse);
        jetty.setHandler(new Handler.Abstract.NonBlocking() {
            @Override
            public boolean handle(org.eclipse.jetty.server.Request in, org.eclipse.jetty.server.Response out,
                    Callback done) {
                connections.of(in.getConnectionMetaData().getConnection().getEndPoint())
                        .filter(_ -> !exchanges.isShutdown())
                        .map(caller -> new Exchange(port, caller, in, out))
                        .ifPresentOrElse(exchange -> exchanges.execute(() -> exchange.run(handler, done)),
                                () -> done.failed(new EofException()));
                return true;
            }
        });
    }

    /**
     * Starts to listen.
     *
     * @param number of the port; 0 for a free one
     * @param tls null for plain HTTP
     * @throws IOException if the address cannot be bound
     */
    public static WebServer start(Port port, String host, int number, @Nullable SSLContext tls,
            Function<Request, Response> handler) throws IOException {
        var server = new WebServer(port, tls, handler);
        server.connector.setHost(host);
        server.connector.setPort(number);
        try {
            server.connector.open();
        } catch (IOException refused) {
            // Jetty's message has only the address. The reason is in the cause.
            throw refused.getCause() instanceof IOException reason ? reason : refused;
        }
        LifeCycle.start(server.jetty);
        return server;
    }

    private static HttpConnectionFactory protocol(Port port) {
        var http = new HttpConfiguration();
        http.setRequestHeaderSize(port.maxHeadBytes());
        http.setSendServerVersion(false);
        // The cache takes about 100 KiB for each connection.
        http.setHeaderCacheSize(0);
        // A subject of the registry may hold an encoded slash. Handlers get the path as it was sent, not resolved.
        http.setUriCompliance(UriCompliance.UNSAFE);
        // A load balancer calls by IP address, which the certificate does not name.
        http.addCustomizer(new SecureRequestCustomizer(false));
        return new HttpConnectionFactory(http);
    }

    private static SslContextFactory.@Nullable Server encryption(@Nullable SSLContext tls) {
        if (tls == null) {
            return null;
        }
        var factory = new SslContextFactory.Server();
        factory.setSslContext(tls);
        factory.setRenegotiationAllowed(false);
        return factory;
    }

    /** Replaces Jetty's error page, which shows parts of the request and of the exception. */
    private static boolean refuse(org.eclipse.jetty.server.Request in, org.eclipse.jetty.server.Response out,
            Callback done) {
        out.getHeaders().put("Content-Type", Exchange.JSON);
        Content.Sink.write(out, true, Exchange.errorText(HttpStatus.getMessage(out.getStatus())), done);
        return true;
    }

    /** The port that it listens on. */
    public int port() {
        return connector.getLocalPort();
    }

    @Override
    public void close() {
        close(Duration.ZERO);
    }

    /** @param grace how long open requests may still take */
    public void close(Duration grace) {
        exchanges.shutdown();
        boolean interrupted = Thread.interrupted();
        try {
            var _ = exchanges.awaitTermination(grace.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            interrupted = true;
        }
        // Jetty fails to stop on a thread that is interrupted.
        LifeCycle.stop(jetty);
        exchanges.shutdownNow();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
