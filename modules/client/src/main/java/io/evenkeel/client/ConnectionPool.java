package io.evenkeel.client;

import co.elastic.clients.transport.http.TransportHttpClient.Node;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Objects;
import org.apache.hc.client5.http.async.AsyncExecCallback;
import org.apache.hc.client5.http.async.AsyncExecChain;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.config.TlsConfig;
import org.apache.hc.client5.http.impl.async.CloseableHttpAsyncClient;
import org.apache.hc.client5.http.impl.async.HttpAsyncClients;
import org.apache.hc.client5.http.impl.nio.PoolingAsyncClientConnectionManager;
import org.apache.hc.client5.http.impl.nio.PoolingAsyncClientConnectionManagerBuilder;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.client5.http.ssl.ClientTlsStrategyBuilder;
import org.apache.hc.client5.http.ssl.DefaultHostnameVerifier;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.core5.concurrent.ComplexCancellable;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.Message;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.apache.hc.core5.http.nio.AsyncEntityProducer;
import org.apache.hc.core5.http.nio.entity.BasicAsyncEntityProducer;
import org.apache.hc.core5.http.nio.support.BasicRequestProducer;
import org.apache.hc.core5.http.nio.support.BasicResponseConsumer;
import org.apache.hc.core5.http2.HttpVersionPolicy;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.net.URIAuthority;
import org.apache.hc.core5.reactor.IOReactorConfig;
import org.apache.hc.core5.ssl.SSLContexts;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/** The connections to the addresses of one cluster. Requests carry the host of its URL, and TLS verifies that name. */
final class ConnectionPool implements AutoCloseable {
    private static final String EXCHANGE = Exchange.class.getName();
    private static final TimeValue DOUBTFUL_AFTER = TimeValue.ofSeconds(1);

    private final Cluster cluster;
    private final Source source;
    private final Node node;
    private final PoolingAsyncClientConnectionManager connections;
    private final CloseableHttpAsyncClient http;

    /** @param maxConnections for each address, so that one which hangs cannot take those of the others */
    ConnectionPool(Cluster cluster, Source source, int maxConnections, int threads, Duration socketTimeout) {
        this.cluster = cluster;
        this.source = source;
        node = new Node(cluster.url());
        var timeout = Timeout.of(socketTimeout);
        connections = createConnections(cluster, maxConnections, timeout);
        http = HttpAsyncClients.custom()
                .setConnectionManager(connections)
                .setThreadFactory(new DaemonThreads("http"))
                // Ends a connection that no pool owns, because its call was cancelled while it connected.
                .setIOReactorConfig(IOReactorConfig.custom().setSoTimeout(timeout).setIoThreadCount(threads).build())
                // These retries would repeat writes.
                .disableAutomaticRetries()
                .disableRedirectHandling()
                .disableCookieManagement()
                .disableAuthCaching()
                .disableConnectionState()
                // disableContentCompression() needs HttpClient 5.6, and Spring Boot 3.5 chooses 5.5.
                .setDefaultRequestConfig(RequestConfig.custom().setContentCompressionEnabled(false).build())
                .addExecInterceptorFirst("abort", ConnectionPool::closeOnCancel)
                .addExecInterceptorLast("fence", ConnectionPool::fence)
                .build();
        http.start();
    }

    private static PoolingAsyncClientConnectionManager createConnections(Cluster cluster, int maxConnections,
            Timeout timeout) {
        // With its default policy, HttpClient 5.6.3 accepted the certificate of another name here. See SwitchTest.
        var tls = ClientTlsStrategyBuilder.create()
                .setHostVerificationPolicy(HostnameVerificationPolicy.CLIENT)
                .setHostnameVerifier(new DefaultHostnameVerifier())
                .setSslContext(Objects.requireNonNullElseGet(cluster.sslContext(), SSLContexts::createSystemDefault));
        // Connections expire before the 60 s after which an AWS load balancer drops idle ones.
        var connection = ConnectionConfig.custom()
                .setConnectTimeout(Timeout.ofSeconds(2))
                .setSocketTimeout(timeout)
                .setTimeToLive(TimeValue.ofSeconds(50));
        return PoolingAsyncClientConnectionManagerBuilder.create()
                .setTlsStrategy(tls.buildAsync())
                .setDefaultTlsConfig(TlsConfig.custom()
                        .setVersionPolicy(HttpVersionPolicy.FORCE_HTTP_1)
                        .setHandshakeTimeout(timeout)
                        .build())
                .setDefaultConnectionConfig(connection.build())
                .setMaxConnPerRoute(maxConnections)
                .setMaxConnTotal(Integer.MAX_VALUE)
                .build();
    }

    /** HttpClient loses the cancellation of a request on a reused connection, which then stays occupied. */
    private static void closeOnCancel(HttpRequest request, AsyncEntityProducer body, AsyncExecChain.Scope scope,
            AsyncExecChain chain, AsyncExecCallback callback) throws HttpException, IOException {
        var steps = new ComplexCancellable();
        scope.cancellableDependency.setDependency(() -> {
            steps.cancel();
            if (scope.execRuntime.isEndpointConnected()) {
                scope.execRuntime.discardEndpoint();
            }
            return true;
        });
        chain.proceed(request, body, new AsyncExecChain.Scope(scope.exchangeId, scope.route, scope.originalRequest,
                steps, scope.clientContext, scope.execRuntime, scope.scheduler, scope.execCount), callback);
    }

    /** Runs when the connection is ready, just before the first byte of the request. */
    private static void fence(HttpRequest request, AsyncEntityProducer body, AsyncExecChain.Scope scope,
            AsyncExecChain chain, AsyncExecCallback callback) throws HttpException, IOException {
        if (!((Exchange) scope.clientContext.getAttribute(EXCHANGE)).startSending()) {
            throw new NotSentException("the request was withdrawn", null);
        }
        chain.proceed(request, body, scope, callback);
    }

    /** Sends the request once. Ending the exchange aborts it. */
    @SuppressWarnings("FutureReturnValueIgnored") // An outcome never completes exceptionally.
    void send(InetAddress address, PreparedRequest request, Exchange exchange) {
        var url = cluster.url();
        var target = new HttpHost(url.getScheme(), address, url.getHost(), url.getPort());
        byte[] body = request.body();
        var producer =
                new BasicRequestProducer(head(request), body == null ? null : new BasicAsyncEntityProducer(body, null));
        var context = HttpClientContext.create();
        context.setAttribute(EXCHANGE, exchange);
        try {
            var running = http.execute(target, producer, new BasicResponseConsumer<>(new BoundedBody()), null, context,
                    new Callback(exchange));
            exchange.outcome().thenAccept(outcome -> {
                if (!(outcome instanceof Answer)) {
                    running.cancel(true);
                }
            });
        } catch (RuntimeException e) {
            // For example, the pool is closed. An exchange that never ends would keep its place in the queue.
            exchange.fail(e);
        }
    }

    private HttpRequest head(PreparedRequest request) {
        var url = cluster.url();
        var head = new BasicHttpRequest(request.method(), url.getScheme(),
                new URIAuthority(url.getHost(), url.getPort()), request.pathAndQuery());
        request.headers().forEach(header -> head.addHeader(header.getKey(), header.getValue()));
        // The client does not decompress.
        head.removeHeaders("Accept-Encoding");
        if (cluster.login() != null && !head.containsHeader("Authorization")) {
            head.addHeader("Authorization", cluster.login());
        }
        return head;
    }

    /**
     * Closes the connections that a firewall or a load balancer may have dropped without notice. A write on such a
     * connection fails, and cannot be repeated.
     */
    void closeDoubtful() {
        connections.closeIdle(DOUBTFUL_AFTER);
    }

    void closeIdle() {
        connections.closeIdle(TimeValue.ZERO_MILLISECONDS);
    }

    void closeExpired() {
        connections.closeExpired();
    }

    @Override
    public void close() {
        connections.close(CloseMode.IMMEDIATE);
        http.close(CloseMode.GRACEFUL);
    }

    private final class Callback implements FutureCallback<Message<HttpResponse, byte[]>> {
        private final Exchange exchange;

        Callback(Exchange exchange) {
            this.exchange = exchange;
        }

        @Override
        public void completed(Message<HttpResponse, byte[]> response) {
            byte[] content = response.getBody();
            exchange.outcome()
                    .complete(new Answer(node, response.getHead(), content == null ? new byte[0] : content, source));
        }

        @Override
        public void failed(Exception error) {
            exchange.fail(error);
        }

        @Override
        public void cancelled() {
            exchange.fail(new IOException("the connection was closed"));
        }
    }
}
