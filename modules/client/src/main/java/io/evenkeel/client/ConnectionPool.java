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

/**
 * The HTTP connections to all addresses of one cluster. Requests carry the host name of the cluster's URL, and TLS
 * verifies that name.
 */
final class ConnectionPool implements AutoCloseable {
    private static final String EXCHANGE = AddressExchange.class.getName();
    private static final TimeValue STALE_AFTER = TimeValue.ofSeconds(1);

    private final Cluster cluster;
    private final Source source;
    private final Node node;
    private final PoolingAsyncClientConnectionManager connections;
    private final CloseableHttpAsyncClient http;

    /**
     * @param maxConnections the limit per address, so that a hanging address cannot use up the connections of the
     *     others
     */
    ConnectionPool(Cluster cluster, Source source, int maxConnections, int threads, Duration socketTimeout) {
        this.cluster = cluster;
        this.source = source;
        node = new Node(cluster.url());
        var timeout = Timeout.of(socketTimeout);
        connections = createConnections(cluster, maxConnections, timeout);
        http = HttpAsyncClients.custom()
                .setConnectionManager(connections)
                .setThreadFactory(new DaemonThreads("http"))
                // The socket timeout closes connections that no pool owns, because their call was canceled while
                // connecting.
                .setIOReactorConfig(IOReactorConfig.custom().setSoTimeout(timeout).setIoThreadCount(threads).build())
                // HttpClient's automatic retries could apply a write twice.
                .disableAutomaticRetries()
                .disableRedirectHandling()
                .disableCookieManagement()
                .disableAuthCaching()
                .disableConnectionState()
                // disableContentCompression() needs HttpClient 5.6, but Spring Boot 3.5 selects 5.5.
                .setDefaultRequestConfig(RequestConfig.custom().setContentCompressionEnabled(false).build())
                .addExecInterceptorFirst("abort", ConnectionPool::closeOnCancel)
                .addExecInterceptorLast("fence", ConnectionPool::fence)
                .build();
        http.start();
    }

    private static PoolingAsyncClientConnectionManager createConnections(Cluster cluster, int maxConnections,
            Timeout timeout) {
        // With its default policy, HttpClient 5.6.3 accepted a certificate for a different host name here. See
        // SwitchTest.
        var tls = ClientTlsStrategyBuilder.create()
                .setHostVerificationPolicy(HostnameVerificationPolicy.CLIENT)
                .setHostnameVerifier(new DefaultHostnameVerifier())
                .setSslContext(Objects.requireNonNullElseGet(cluster.sslContext(), SSLContexts::createSystemDefault));
        // Expire connections before an AWS load balancer drops them, which it does after 60 s of inactivity.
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

    /**
     * Closes the connection when a request is canceled. HttpClient loses the cancellation of a request on a reused
     * connection, which would then stay occupied.
     */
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

    /**
     * Checks that the request is still wanted. Runs when the connection is ready, just before the first byte is sent.
     */
    private static void fence(HttpRequest request, AsyncEntityProducer body, AsyncExecChain.Scope scope,
            AsyncExecChain chain, AsyncExecCallback callback) throws HttpException, IOException {
        if (!((AddressExchange) scope.clientContext.getAttribute(EXCHANGE)).startSending()) {
            throw new NotSentException("the request was withdrawn", null);
        }
        chain.proceed(request, body, scope, callback);
    }

    /** Sends the request once. Terminating the exchange aborts the request. */
    @SuppressWarnings("FutureReturnValueIgnored") // An outcome never completes exceptionally.
    void send(InetAddress address, PreparedRequest request, AddressExchange exchange) {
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
                if (!(outcome instanceof BufferedResponse)) {
                    running.cancel(true);
                }
            });
        } catch (RuntimeException e) {
            // For example, the pool is closed. An exchange that never completes would keep its slot in the queue.
            exchange.fail(e);
        }
    }

    private HttpRequest head(PreparedRequest request) {
        var url = cluster.url();
        var head = new BasicHttpRequest(request.method(), url.getScheme(),
                new URIAuthority(url.getHost(), url.getPort()), request.pathAndQuery());
        request.headers().forEach(header -> head.addHeader(header.getKey(), header.getValue()));
        // Do not ask for compressed responses, because this client does not decompress them.
        head.removeHeaders("Accept-Encoding");
        if (cluster.auth() != null && !head.containsHeader("Authorization")) {
            head.addHeader("Authorization", cluster.auth());
        }
        return head;
    }

    /**
     * Closes idle connections that a firewall or a load balancer may have dropped silently. A write on such a
     * connection fails, and cannot be retried.
     */
    void closeStale() {
        connections.closeIdle(STALE_AFTER);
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
        private final AddressExchange exchange;

        Callback(AddressExchange exchange) {
            this.exchange = exchange;
        }

        @Override
        public void completed(Message<HttpResponse, byte[]> response) {
            byte[] content = response.getBody();
            exchange.outcome()
                    .complete(new BufferedResponse(node, response.getHead(), content == null ? new byte[0] : content,
                            source));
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
