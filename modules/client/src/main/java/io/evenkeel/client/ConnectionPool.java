package io.evenkeel.client;

import static java.util.Objects.requireNonNull;

import co.elastic.clients.transport.TransportOptions;
import co.elastic.clients.transport.http.TransportHttpClient.Request;
import co.elastic.clients.transport.http.TransportHttpClient.Response;
import co.elastic.clients.transport.rest5_client.Rest5ClientHttpClient;
import co.elastic.clients.transport.rest5_client.low_level.Rest5Client;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.async.AsyncExecCallback;
import org.apache.hc.client5.http.async.AsyncExecChain;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.TlsConfig;
import org.apache.hc.client5.http.impl.async.CloseableHttpAsyncClient;
import org.apache.hc.client5.http.impl.async.HttpAsyncClients;
import org.apache.hc.client5.http.impl.nio.PoolingAsyncClientConnectionManager;
import org.apache.hc.client5.http.impl.nio.PoolingAsyncClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.ClientTlsStrategyBuilder;
import org.apache.hc.client5.http.ssl.DefaultHostnameVerifier;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.core5.concurrent.ComplexCancellable;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.message.BasicHeader;
import org.apache.hc.core5.http.nio.AsyncEntityProducer;
import org.apache.hc.core5.http2.HttpVersionPolicy;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.reactor.IOReactorConfig;
import org.apache.hc.core5.ssl.SSLContexts;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/** The connections to one cluster. Requests carry the service's name, so TLS verifies that name on every cluster. */
@SuppressWarnings("UndefinedEquals") // Futures are compared by identity.
final class ConnectionPool implements AutoCloseable {
    record Settings(URI url, Duration deadline, int maxConnections, @Nullable String authorization,
            @Nullable SSLContext sslContext) {
        Timeout socketTimeout() {
            return Timeout.of(deadline.plusSeconds(1));
        }

        @Override
        public String toString() {
            return url.toString();
        }
    }

    /** Only missing answers count. Otherwise the 503 of one red index would stop the calls to all others. */
    private static final CircuitBreakerConfig BREAKER = CircuitBreakerConfig.custom()
            .slidingWindowSize(10)
            .minimumNumberOfCalls(10)
            .failureRateThreshold(100)
            .waitDurationInOpenState(Duration.ofSeconds(1))
            .permittedNumberOfCallsInHalfOpenState(1)
            .build();

    private final CircuitBreaker breaker = CircuitBreaker.of("elasticsearch", BREAKER);

    private final Map<CompletableFuture<Attempt>, RequestKind> inFlight = new ConcurrentHashMap<>();
    private final PoolingAsyncClientConnectionManager connections;
    private final CloseableHttpAsyncClient http;
    private final Rest5ClientHttpClient client;
    private volatile Set<InetAddress> addresses;
    private volatile boolean isRetired;

    ConnectionPool(Settings settings, Set<InetAddress> addresses) {
        this.addresses = addresses;
        connections = createConnections(settings, new KnownAddresses());
        http = HttpAsyncClients.custom()
                .setConnectionManager(connections)
                .setThreadFactory(new DaemonThreads("http"))
                // Ends a connection that no pool owns, because its call was cancelled while it connected.
                .setIOReactorConfig(IOReactorConfig.custom().setSoTimeout(settings.socketTimeout()).build())
                // These retries would repeat writes.
                .disableAutomaticRetries()
                .disableRedirectHandling()
                .disableCookieManagement()
                .disableConnectionState()
                .disableContentCompression()
                .addExecInterceptorFirst("abort", ConnectionPool::closeOnCancel)
                .addExecInterceptorLast("fence", this::fence)
                .build();
        var rest = Rest5Client.builder(HttpHost.create(settings.url())).setHttpClient(http);
        if (settings.authorization() != null) {
            rest.setDefaultHeaders(new Header[]{new BasicHeader("Authorization", settings.authorization(), true)});
        }
        http.start();
        client = new Rest5ClientHttpClient(rest.build());
    }

    private static PoolingAsyncClientConnectionManager createConnections(Settings settings, DnsResolver resolver) {
        // With its default policy, HttpClient 5.6.3 accepted the certificate of another name here. See SwitchTest.
        var tls = ClientTlsStrategyBuilder.create()
                .setHostVerificationPolicy(HostnameVerificationPolicy.CLIENT)
                .setHostnameVerifier(new DefaultHostnameVerifier())
                .setSslContext(Objects.requireNonNullElseGet(settings.sslContext(), SSLContexts::createSystemDefault));
        // Connections expire before the 60 s after which an AWS load balancer drops idle ones.
        var connection = ConnectionConfig.custom()
                .setConnectTimeout(Timeout.ofSeconds(2))
                .setSocketTimeout(settings.socketTimeout())
                .setTimeToLive(TimeValue.ofSeconds(50));
        return PoolingAsyncClientConnectionManagerBuilder.create()
                .setDnsResolver(resolver)
                .setTlsStrategy(tls.buildAsync())
                .setDefaultTlsConfig(TlsConfig.custom()
                        .setVersionPolicy(HttpVersionPolicy.FORCE_HTTP_1)
                        .setHandshakeTimeout(Timeout.of(settings.deadline()))
                        .build())
                .setDefaultConnectionConfig(connection.build())
                .setMaxConnPerRoute(settings.maxConnections())
                .setMaxConnTotal(settings.maxConnections())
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

    /** The last check before sending. The request may have waited long for its connection. */
    private void fence(HttpRequest request, AsyncEntityProducer body, AsyncExecChain.Scope scope, AsyncExecChain chain,
            AsyncExecCallback callback) throws HttpException, IOException {
        if (isRetired) {
            throw inactive();
        }
        if (scope.cancellableDependency.isCancelled()) {
            throw new NotSentException("the call has ended", null);
        }
        chain.proceed(request, body, scope, callback);
    }

    /** Changes where new connections go, for example when a load balancer gains an address. */
    void connectTo(Set<InetAddress> latest) {
        addresses = latest;
    }

    /** Sends the request once. Completing the returned future aborts the request. */
    @SuppressWarnings("FutureReturnValueIgnored") // The callbacks only pass a result on.
    CompletableFuture<Attempt> send(String endpoint, Request request, TransportOptions options, RequestKind kind) {
        if (!breaker.tryAcquirePermission()) {
            return CompletableFuture
                    .completedFuture(Attempt.failed(new NotSentException("the last 10 requests got no answer", null)));
        }
        var attempt = new CompletableFuture<Attempt>();
        // Register before the check, so that the pool cannot close unnoticed between the two.
        inFlight.put(attempt, kind);
        var exchange = isRetired
                ? CompletableFuture.<Response>failedFuture(inactive())
                : client.performRequestAsync(endpoint, null, request, options);
        attempt.thenAccept(ended -> {
            if (!exchange.isDone()) {
                exchange.cancel(true);
            }
            inFlight.remove(attempt);
            report(ended);
        });
        exchange.whenComplete((response, error) -> attempt
                .complete(error == null ? new Attempt(response, null) : Attempt.failed(classify(error))));
        return attempt;
    }

    private void report(Attempt ended) {
        if (ended.isUnanswered()) {
            breaker.onError(0, TimeUnit.SECONDS, requireNonNull(ended.error()));
        } else if (ended.status() > 0) {
            breaker.onSuccess(0, TimeUnit.SECONDS);
        } else {
            breaker.releasePermission();
        }
    }

    private static Throwable classify(Throwable error) {
        boolean isBeforeConnection = error instanceof ConnectException || error instanceof ConnectTimeoutException
                || error instanceof UnknownHostException;
        return isBeforeConnection ? new NotSentException(error.toString(), error) : error;
    }

    private static NotSentException inactive() {
        return new NotSentException("the cluster is no longer active", null);
    }

    boolean isRetired() {
        return isRetired;
    }

    /**
     * Sends nothing more, and aborts reads. Writes in flight may finish, because only their answer shows whether they
     * were applied.
     */
    void retire() {
        isRetired = true;
        inFlight.forEach((attempt, kind) -> {
            if (kind.isRead()) {
                attempt.complete(Attempt.failed(new IOException("the cluster is no longer active")));
            }
        });
        connections.closeIdle(TimeValue.ZERO_MILLISECONDS);
    }

    boolean closeIfDrained() {
        boolean isDrained = inFlight.isEmpty();
        if (isDrained) {
            close();
        }
        return isDrained;
    }

    @Override
    public void close() {
        isRetired = true;
        // HttpClient never completes the requests that are in flight when it closes.
        inFlight.keySet()
                .forEach(attempt -> attempt.complete(Attempt.failed(new IOException("the client was closed"))));
        connections.close(CloseMode.IMMEDIATE);
        http.close(CloseMode.GRACEFUL);
    }

    private final class KnownAddresses implements DnsResolver {
        @Override
        public InetAddress[] resolve(String host) throws UnknownHostException {
            var shuffled = new ArrayList<>(addresses);
            if (shuffled.isEmpty()) {
                throw new UnknownHostException(host);
            }
            Collections.shuffle(shuffled);
            return shuffled.toArray(InetAddress[]::new);
        }

        @Override
        public String resolveCanonicalHostname(String host) {
            return host;
        }
    }
}
