package io.evenkeel.elasticsearch.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import co.elastic.clients.transport.rest5_client.low_level.HttpAsyncResponseConsumerFactory.BasicAsyncResponseConsumerFactory;
import co.elastic.clients.transport.rest5_client.low_level.Node;
import co.elastic.clients.transport.rest5_client.low_level.Request;
import co.elastic.clients.transport.rest5_client.low_level.RequestOptions;
import co.elastic.clients.transport.rest5_client.low_level.Response;
import co.elastic.clients.transport.rest5_client.low_level.ResponseException;
import co.elastic.clients.transport.rest5_client.low_level.Rest5Client;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.UnreadableResponseException;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.channels.ClosedSelectorException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.client5.http.impl.async.CloseableHttpAsyncClient;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.DefaultHostnameVerifier;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.core5.http.ContentTooLongException;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

/**
 * Sends HTTP requests to one Elasticsearch or OpenSearch cluster. It uses Elastic's low-level client, because the typed
 * client refuses to work with OpenSearch. Thread-safe.
 *
 * <p>
 * An error status is returned as a {@link ClusterResponse}. A {@link ClusterException} means that no usable response
 * arrived, or that the credentials could not be loaded. Most methods try the next URL when a node fails, but
 * {@link #postOnce(String, byte[])} never repeats a request. The client reconnects when the trusted certificates
 * change.
 */
public final class ClusterClient implements AutoCloseable {

    private static final Timeout CONNECT_TIMEOUT = Timeout.ofSeconds(3);
    private static final Timeout RESPONSE_TIMEOUT = Timeout.ofSeconds(30);
    /**
     * How long closing the client waits for its connections. It is short, because a graceful close would take 5 s with
     * an OpenSearch cluster that uses TLS.
     */
    private static final Timeout CLOSE_WITHIN = Timeout.ofMilliseconds(200);
    /**
     * The size of the connection pool. It is large, because each index uses one connection at a time, and must not have
     * to wait for another index.
     */
    private static final int MAX_CONNECTIONS = 1_000;
    /**
     * The size limit of a response. With the client's default of 100 MiB, a response would not fit into the heap of the
     * writer while it is parsed.
     */
    private static final int MAX_RESPONSE_BYTES = 32 * 1024 * 1024;
    /**
     * After a cluster has rejected the parameter {@code search_pipeline}, how long searches omit it. The same URL may
     * later point to another version or engine that does have search pipelines.
     */
    private static final Duration RECHECK_PIPELINES_AFTER = Duration.ofMinutes(1);
    /** After a cluster has rejected all scripts, how long no reader tries one. Only a restart can enable them. */
    private static final Duration RECHECK_SCRIPTS_AFTER = Duration.ofMinutes(10);
    /**
     * A cluster that has responded within this time is in the same Region. Load only lengthens a response time, so a
     * distant cluster never looks near.
     */
    private static final Duration NEAR_WITHIN = Duration.ofMillis(5);
    /** How long a cluster counts as near after such a response. The same URL may later lead to another Region. */
    private static final Duration NEAR_FOR = Duration.ofMinutes(10);
    /** Pins a request to one host. Elastic's client has no request option that stops it from trying the next node. */
    private static final ScopedValue<HttpHost> ONLY_HOST = ScopedValue.newInstance();

    private final ClusterAccess access;
    private final String name;
    private final PrimaryPreference primaries = new PrimaryPreference();
    private final LargeRequests largeRequests = new LargeRequests();
    private volatile SSLContext tls;
    private volatile Rest5Client client;
    private volatile HttpHost lastResponded;
    private volatile Deadline lacksSearchPipelinesUntil = Deadline.after(Duration.ZERO);
    private volatile Deadline lacksScriptsUntil = Deadline.after(Duration.ZERO);
    private volatile Deadline isNearUntil = Deadline.after(Duration.ZERO);

    public ClusterClient(ClusterAccess access) {
        this(access, ClusterResponse.UNNAMED);
    }

    /** @param name the name of the cluster in error messages, for a caller that uses two clusters */
    public ClusterClient(ClusterAccess access, String name) {
        this.access = access;
        this.name = name;
        tls = access.tls().get();
        client = connect(access.urls(), tls);
        lastResponded = client.getNodes().getFirst().getHost();
    }

    private static Rest5Client connect(List<URI> urls, SSLContext tls) {
        // Verify host names, because by default Elastic's client accepts a trusted certificate for any host name.
        var verified =
                new DefaultClientTlsStrategy(tls, HostnameVerificationPolicy.CLIENT, new DefaultHostnameVerifier());
        return Rest5Client.builder(urls)
                .setConnectionConfigCallback(
                        connection -> connection.setConnectTimeout(CONNECT_TIMEOUT).setSocketTimeout(RESPONSE_TIMEOUT))
                .setRequestConfigCallback(request -> request.setResponseTimeout(RESPONSE_TIMEOUT))
                .setConnectionManagerCallback(pool -> pool.setTlsStrategy(verified)
                        .setMaxConnPerRoute(MAX_CONNECTIONS)
                        .setMaxConnTotal(MAX_CONNECTIONS))
                // Callers do their own retries, after checking that a write is still current.
                .setHttpClientConfigCallback(http -> http.disableAutomaticRetries()
                        .disableRedirectHandling()
                        .setIoReactorExceptionCallback(ClusterClient::reportReactorFailure))
                .setNodeSelector(ClusterClient::select)
                .build();
    }

    /** {@link #close} may close the selector while the client's threads still use it. That is no error. */
    private static void reportReactorFailure(Exception failure) {
        if (!(failure instanceof ClosedSelectorException)) {
            var thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
        }
    }

    private static void select(Iterable<Node> nodes) {
        for (var each = nodes.iterator(); ONLY_HOST.isBound() && each.hasNext();) {
            if (!each.next().getHost().equals(ONLY_HOST.get())) {
                each.remove();
            }
        }
    }

    public ClusterResponse get(String path) throws ClusterException {
        return send("GET", path, new byte[0]);
    }

    /** Sends a GET request with other credentials. */
    public ClusterResponse get(String path, RequestCredentials auth) throws ClusterException {
        return send("GET", path, new byte[0], MAX_RESPONSE_BYTES, auth);
    }

    public ClusterResponse post(String path, Map<String, ?> body) throws ClusterException {
        return send("POST", path, Sources.writeRequest(body));
    }

    public ClusterResponse send(String method, String path, String json) throws ClusterException {
        return send(method, path, json.getBytes(UTF_8));
    }

    /**
     * Sends a request, and returns the response regardless of its status. After no response, or status 502, 503 or 504,
     * it tries the next URL.
     *
     * @throws ClusterException if no node responds
     */
    public ClusterResponse send(String method, String path, byte[] json) throws ClusterException {
        return send(method, path, json, MAX_RESPONSE_BYTES, access.auth());
    }

    /**
     * Sends a POST request without any retry. Use this for document writes, which may be stale by the time of a second
     * attempt. It uses only the node that responded last, so send another request right before it.
     */
    public ClusterResponse postOnce(String path, byte[] json) throws ClusterException {
        return postOnce(path, json, access.auth());
    }

    /** Like {@link #postOnce(String, byte[])}, with other credentials. */
    public ClusterResponse postOnce(String path, byte[] json, RequestCredentials auth) throws ClusterException {
        return ScopedValue.where(ONLY_HOST, lastResponded)
                .call(() -> send("POST", path, json, MAX_RESPONSE_BYTES, auth));
    }

    /**
     * Like {@link #postOnce(String, byte[], RequestCredentials)}, with a gzip body. The body is compressed up front
     * instead of streamed, because a signature covers the bytes as they are sent, and because some proxies reject
     * chunked requests.
     */
    public ClusterResponse postOnceCompressed(String path, byte[] json, RequestCredentials auth)
            throws ClusterException {
        RequestCredentials declaring = (method, url, body) -> {
            var headers = new HashMap<>(auth.headers(method, url, body));
            headers.put("Content-Encoding", "gzip");
            return headers;
        };
        return postOnce(path, Gzip.compress(json), declaring);
    }

    /** Returns whether the link to the cluster is so short that compression would cost more time than it saves. */
    public boolean isNear() {
        return !isNearUntil.hasPassed();
    }

    /** Returns the limit that all large reads and writes through this client share. */
    public LargeRequests largeRequests() {
        return largeRequests;
    }

    public RequestCredentials auth() {
        return access.auth();
    }

    /** See {@link ClusterAccess#batchSize}. */
    public int batchSize() {
        return access.batchSize();
    }

    /**
     * Searches the documents as they are stored, bypassing search pipelines. In OpenSearch, the default search pipeline
     * of an index could otherwise filter or change the results. If the engine rejects the parameter, the search is
     * repeated without it. It reads the {@linkplain PrimaryPreference primary shards}.
     *
     * @param path must already have at least one query parameter
     * @param mayBeLarge allows a response of 32 MiB instead of 8 MiB
     */
    public ClusterResponse search(String path, Map<String, ?> body, boolean mayBeLarge) throws ClusterException {
        var response = primaries.search(path, each -> searchStored(each, body, mayBeLarge), ClusterResponse::body);
        if (response.rejectsScripts()) {
            lacksScriptsUntil = Deadline.after(RECHECK_SCRIPTS_AFTER);
        }
        return response;
    }

    /** Returns false if a recent {@link #search} has shown that the cluster runs no inline Painless script. */
    public boolean mayRunScripts() {
        return lacksScriptsUntil.hasPassed();
    }

    private ClusterResponse searchStored(String path, Map<String, ?> body, boolean mayBeLarge) throws ClusterException {
        if (lacksSearchPipelinesUntil.hasPassed()) {
            String bypassing = path + "&search_pipeline=_none";
            var response = mayBeLarge ? post(bypassing, body) : postForSmallResponse(bypassing, body);
            if (response.status() != 400 || !response.error().contains("unrecognized parameter: [search_pipeline]")) {
                return response;
            }
            lacksSearchPipelinesUntil = Deadline.after(RECHECK_PIPELINES_AFTER);
        }
        return mayBeLarge ? post(path, body) : postForSmallResponse(path, body);
    }

    /**
     * Sends a POST request whose response may have at most 8 MiB. Use this for requests that the caller can split if
     * they fail, or sends from several threads.
     */
    public ClusterResponse postForSmallResponse(String path, Map<String, ?> body) throws ClusterException {
        return send("POST", path, Sources.writeRequest(body), MAX_RESPONSE_BYTES / 4, access.auth());
    }

    private ClusterResponse send(String method, String path, byte[] json, int maxResponseBytes, RequestCredentials auth)
            throws ClusterException {
        var request = new Request(method, path);
        if (json.length > 0) {
            request.setEntity(new ByteArrayEntity(json, ContentType.APPLICATION_JSON));
        }
        var options = RequestOptions.DEFAULT.toBuilder()
                .setHttpAsyncResponseConsumerFactory(new BasicAsyncResponseConsumerFactory(maxResponseBytes));
        authenticate(auth, method, path, json).forEach(options::addHeader);
        if (isNear()) {
            // Without this header, the HTTP client asks for gzip.
            options.addHeader("Accept-Encoding", "identity");
        }
        request.setOptions(options);
        try {
            var response = perform(request);
            byte[] body = response.getEntity() == null ? new byte[0] : EntityUtils.toByteArray(response.getEntity());
            return new ClusterResponse(response.getStatusCode(), Sources.parseResponse(body), name);
        } catch (IOException failed) {
            if (isTooLarge(failed)) {
                throw new UnreadableResponseException(
                        "a response of " + name + " is larger than " + (maxResponseBytes >> 20) + " MiB", failed);
            }
            throw new ClusterException(ClusterException.Kind.UNAVAILABLE, name,
                    name + " does not respond: " + describe(failed), failed);
        }
    }

    /** The library's message for a timeout gives only its length, such as {@code 30 SECONDS}. */
    private static String describe(IOException failed) {
        return switch (failed) {
            case ConnectTimeoutException _ -> "the attempt to connect has timed out";
            case SocketTimeoutException _ -> "the request has timed out";
            default -> String.valueOf(failed.getMessage());
        };
    }

    private static boolean isTooLarge(IOException failed) {
        return Stream.iterate((Throwable) failed, Objects::nonNull, Throwable::getCause)
                .anyMatch(ContentTooLongException.class::isInstance);
    }

    private Map<String, String> authenticate(RequestCredentials auth, String method, String path, byte[] json)
            throws ClusterException {
        try {
            return auth.headers(method, URI.create(access.urls().getFirst() + path), json);
        } catch (IllegalStateException unreadable) {
            throw new ClusterException(ClusterException.Kind.REFUSED,
                    "failed to read the credentials: " + unreadable.getMessage(), unreadable);
        }
    }

    private Response perform(Request request) throws IOException {
        try {
            var far = Deadline.after(NEAR_WITHIN);
            var response = current().performRequest(request);
            lastResponded = response.getHost();
            // An error may come from a nearby proxy instead of the cluster.
            if (!far.hasPassed() && response.getStatusCode() == 200) {
                isNearUntil = Deadline.after(NEAR_FOR);
            }
            return response;
        } catch (ResponseException serverError) {
            return serverError.getResponse();
        }
    }

    /**
     * Returns the client, after reconnecting if the trusted certificates have changed. Every request calls this method,
     * so it takes a lock only in that case.
     */
    private Rest5Client current() {
        if (!access.tls().get().equals(tls)) {
            reconnect();
        }
        return client;
    }

    private synchronized void reconnect() {
        var trusted = access.tls().get();
        if (!trusted.equals(tls)) {
            close();
            client = connect(access.urls(), trusted);
            tls = trusted;
        }
    }

    /** Returns the first of the cluster's URLs, without a trailing slash. */
    public String url() {
        return access.urls().getFirst().toString().replaceFirst("/+$", "");
    }

    public String name() {
        return name;
    }

    @Override
    public synchronized void close() {
        var http = (CloseableHttpAsyncClient) client.getHttpClient();
        http.initiateShutdown();
        try {
            http.awaitShutdown(CLOSE_WITHIN);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        http.close(CloseMode.IMMEDIATE);
    }
}
