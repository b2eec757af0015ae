package io.evenkeel.probe.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.channels.SelectionKey;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.apache.hc.core5.concurrent.BasicFuture;
import org.apache.hc.core5.concurrent.CompletingFutureContribution;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.bootstrap.AsyncRequesterBootstrap;
import org.apache.hc.core5.http.impl.bootstrap.HttpAsyncRequester;
import org.apache.hc.core5.http.protocol.HttpProcessorBuilder;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.reactor.IOReactorConfig;
import org.apache.hc.core5.reactor.IOSession;
import org.apache.hc.core5.reactor.IOSessionListener;
import org.apache.hc.core5.reactor.ProtocolIOSession;
import org.apache.hc.core5.reactor.ssl.SSLBufferMode;
import org.apache.hc.core5.reactor.ssl.TransportSecurityLayer;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens connections and reports when they are closed. A single HttpCore thread does the I/O for all connections of the
 * process, so a closed idle connection is noticed immediately. Deadlines are on the clock of {@link System#nanoTime}.
 * Thread-safe.
 */
final class Connector {

    private static final Logger LOG = LoggerFactory.getLogger(Connector.class);

    /**
     * The idle time after which the kernel sends a TCP keep-alive packet. EC2 and Network Load Balancers drop a
     * connection that is idle for 350 s, so the kernel's default of two hours is too long.
     */
    private static final int KEEP_ALIVE_SECONDS = 300;

    /**
     * Connections are closed after this idle time. It is twice the longest probe interval, so no probe would reuse
     * them.
     */
    private static final Timeout MAX_IDLE = Timeout.ofHours(2);

    private static final TimeValue CHECK_IDLE_EVERY = TimeValue.ofSeconds(10);

    /**
     * The size of each of a connection's three buffers. It is small, because at the default of 8 KiB, 20,000
     * connections would need 480 MiB.
     */
    private static final int BUFFER_BYTES = 512;

    /**
     * Limits concurrent TLS handshakes. Each one starts with milliseconds of computation, so thousands of simultaneous
     * handshakes would all time out. Only that computation needs a permit, so targets that hang do not delay healthy
     * ones.
     */
    static final Semaphore HANDSHAKES = new Semaphore(Runtime.getRuntime().availableProcessors(), true);

    /** Enables host name verification. All other parameters keep the JDK's defaults. */
    private static final SSLParameters VERIFY_HOST = new SSLParameters();

    static {
        VERIFY_HOST.setEndpointIdentificationAlgorithm("HTTPS");
    }

    /** The task to run when a connection is closed, by connection ID. */
    private static final Map<String, Runnable> CLOSE_LISTENERS = new ConcurrentHashMap<>();

    private static final HttpAsyncRequester REQUESTER = start();

    private Connector() {}

    private static HttpAsyncRequester start() {
        var reactor = IOReactorConfig.custom()
                .setIoThreadCount(1)
                .setSoTimeout(MAX_IDLE)
                .setSelectInterval(CHECK_IDLE_EVERY)
                .setSoKeepAlive(true)
                .setTcpKeepIdle(KEEP_ALIVE_SECONDS)
                .build();
        var requester = AsyncRequesterBootstrap.bootstrap()
                .setIOReactorConfig(reactor)
                .setHttp1Config(Http1Config.custom().setBufferSize(BUFFER_BYTES).build())
                .setHttpProcessor(HttpProcessorBuilder.create().build())
                .setIOSessionListener(new CloseListener())
                .setExceptionCallback(e -> LOG.atError().setCause(e).log("HTTP client failed"))
                .create();
        requester.start();
        return requester;
    }

    /**
     * Opens a TCP connection.
     *
     * @param beforeTls whether {@link #startTls} will follow. If so, nothing is read until then
     */
    static IOSession connect(InetSocketAddress address, boolean beforeTls, long deadline)
            throws IOException, HttpException, InterruptedException {
        var connected = new BasicFuture<IOSession>(null);
        var connecting = REQUESTER.connect(new HttpHost(address.getHostString(), address.getPort()), address, null,
                Timeout.INFINITE, null,
                new CompletingFutureContribution<IOSession, IOSession>(connected, connection -> {
                    if (beforeTls) {
                        connection.clearEvent(SelectionKey.OP_READ);
                    }
                    return connection;
                }));
        try {
            return await(connected, deadline);
        } catch (SocketTimeoutException | InterruptedException e) {
            if (!connecting.cancel(true) && connecting.state() == Future.State.SUCCESS) {
                connecting.resultNow().close(CloseMode.IMMEDIATE);
            }
            throw e;
        }
    }

    /**
     * Performs the TLS handshake on a new connection.
     *
     * @param created receives the connection's engine
     * @throws IllegalStateException if too many handshakes are waiting for a CPU, which proves nothing about the server
     */
    static void startTls(IOSession connection, SSLContext tls, HttpHost host, long deadline,
            Consumer<SSLEngine> created) throws IOException, HttpException, InterruptedException {
        // Wait for a handshake permit for at most half of the remaining time, to leave the rest for the handshake and
        // the response.
        if (!HANDSHAKES.tryAcquire((deadline - System.nanoTime()) / 2, TimeUnit.NANOSECONDS)) {
            throw new IllegalStateException("too many TLS handshakes at once for this agent");
        }
        var secured = new BasicFuture<TransportSecurityLayer>(null);
        // The handshake must not begin before the event mask is set. Setting the mask after the certificate has been
        // rejected would replace that error with a "connection closed" error.
        connection.getLock().lock();
        try {
            // When this call returns, the first handshake message is ready to be sent.
            ((ProtocolIOSession) connection).startTls(tls, host, SSLBufferMode.DYNAMIC, (_, engine) -> {
                engine.setSSLParameters(VERIFY_HOST);
                created.accept(engine);
            }, null, null, new CompletingFutureContribution<>(secured));
            // Replace the whole mask, because the connect event may still be set and would keep the I/O thread busy
            // forever.
            connection.setEventMask(SelectionKey.OP_READ);
        } finally {
            connection.getLock().unlock();
            HANDSHAKES.release();
        }
        await(secured, deadline);
    }

    /**
     * Waits for a result.
     *
     * @throws SocketTimeoutException when the deadline has passed
     */
    static <T> T await(Future<T> result, long deadline) throws IOException, HttpException, InterruptedException {
        try {
            return result.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw (SocketTimeoutException) new SocketTimeoutException("the deadline has passed").initCause(e);
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException network -> throw network;
                case HttpException protocol -> throw protocol;
                case null, default -> throw new IllegalStateException("HTTP client failed", e.getCause());
            }
        }
    }

    /** Runs a task once when either end closes the connection. The task must not block. */
    static void whenClosed(IOSession connection, Runnable task) {
        CLOSE_LISTENERS.put(connection.getId(), task);
        if (!connection.isOpen()) {
            closed(connection);
        }
    }

    private static void closed(IOSession connection) {
        var task = CLOSE_LISTENERS.remove(connection.getId());
        if (task != null) {
            task.run();
        }
    }

    static void close(IOSession connection) {
        // Limit how long TLS waits for the peer to close its end.
        connection.setSocketTimeout(Timeout.ofSeconds(1));
        connection.close(CloseMode.GRACEFUL);
    }

    private static final class CloseListener implements IOSessionListener {

        @Override
        public void disconnected(IOSession connection) {
            try {
                closed(connection);
            } catch (RuntimeException e) {
                // An uncaught exception would stop the thread that serves all connections.
                LOG.atError().setCause(e).log("connection listener failed");
            }
        }

        @Override
        public void connected(IOSession connection) {}

        @Override
        public void startTls(IOSession connection) {}

        @Override
        public void inputReady(IOSession connection) {}

        @Override
        public void outputReady(IOSession connection) {}

        @Override
        public void timeout(IOSession connection) {}

        @Override
        public void exception(IOSession connection, Exception e) {}
    }
}
