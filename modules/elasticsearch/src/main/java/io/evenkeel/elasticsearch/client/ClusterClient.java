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
import io.evenkeel.elasticsearch.login.Login;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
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

/** Sends requests to one cluster, with Elastic's low-level client: the typed one refuses OpenSearch. Thread-safe. */
public final class ClusterClient implements AutoCloseable {

    private static final Timeout CONNECT_TIMEOUT = Timeout.ofSeconds(3);
    private static final Timeout RESPONSE_TIMEOUT = Timeout.ofSeconds(30);
    /** A graceful close would wait 5 s for an OpenSearch with TLS. */
    private static final Timeout CLOSE_WITHIN = Timeout.ofMilliseconds(200);
    /** Each index uses one at a time, and must not wait for another index. */
    private static final int MAX_CONNECTIONS = 1_000;
    /** The default, 100 MiB, does not fit into the heap of the writer while it is parsed. */
    private static final int MAX_RESPONSE_BYTES = 32 * 1024 * 1024;
    /** The same URL may later lead to another version or engine, which has search pipelines. */
    private static final Duration RECHECK_PIPELINES_AFTER = Duration.ofMinutes(1);
    /** Elastic's client has no option of a request that stops it from trying the next node. */
    private static final ScopedValue<HttpHost> ONLY_HOST = ScopedValue.newInstance();

    private final ClusterAccess access;
    private final String name;
    private volatile SSLContext tls;
    private volatile Rest5Client client;
    private volatile HttpHost lastAnswered;
    private volatile Deadline lacksSearchPipelinesUntil = Deadline.after(Duration.ZERO);

    public ClusterClient(ClusterAccess access) {
        this(access, Answer.UNNAMED);
    }

    /** @param name of the cluster, for the errors of a caller that reads two */
    public ClusterClient(ClusterAccess access, String name) {
        this.access = access;
        this.name = name;
        tls = access.tls().get();
        client = connect(access.urls(), tls);
        lastAnswered = client.getNodes().getFirst().getHost();
    }

    private static Rest5Client connect(List<URI> urls, SSLContext tls) {
        // By default, this client accepts a trusted certificate of any host.
        var verified =
                new DefaultClientTlsStrategy(tls, HostnameVerificationPolicy.CLIENT, new DefaultHostnameVerifier());
        return Rest5Client.builder(urls)
                .setConnectionConfigCallback(
                        connection -> connection.setConnectTimeout(CONNECT_TIMEOUT).setSocketTimeout(RESPONSE_TIMEOUT))
                .setRequestConfigCallback(request -> request.setResponseTimeout(RESPONSE_TIMEOUT))
                .setConnectionManagerCallback(pool -> pool.setTlsStrategy(verified)
                        .setMaxConnPerRoute(MAX_CONNECTIONS)
                        .setMaxConnTotal(MAX_CONNECTIONS))
                // Callers retry by themselves, after they have checked that a write is still current.
                .setHttpClientConfigCallback(http -> http.disableAutomaticRetries().disableRedirectHandling())
                .setNodeSelector(ClusterClient::select)
                .build();
    }

    private static void select(Iterable<Node> nodes) {
        for (var each = nodes.iterator(); ONLY_HOST.isBound() && each.hasNext();) {
            if (!each.next().getHost().equals(ONLY_HOST.get())) {
                each.remove();
            }
        }
    }

    public Answer get(String path) throws ClusterException {
        return send("GET", path, new byte[0]);
    }

    /** The same with another login. */
    public Answer get(String path, Login login) throws ClusterException {
        return send("GET", path, new byte[0], MAX_RESPONSE_BYTES, login);
    }

    public Answer post(String path, Map<String, ?> body) throws ClusterException {
        return send("POST", path, Sources.writeRequest(body));
    }

    public Answer send(String method, String path, String json) throws ClusterException {
        return send(method, path, json.getBytes(UTF_8));
    }

    /**
     * Returns the answer, whatever its status is. After no answer, 502, 503 or 504, it tries the next URL.
     *
     * @throws ClusterException if no node answers
     */
    public Answer send(String method, String path, byte[] json) throws ClusterException {
        return send(method, path, json, MAX_RESPONSE_BYTES, access.login());
    }

    /**
     * For writes of documents, which may be outdated by the time of a second attempt. Uses only the node that has
     * answered last, so send another request right before it.
     */
    public Answer postOnce(String path, byte[] json) throws ClusterException {
        return postOnce(path, json, access.login());
    }

    /** The same with another login. */
    public Answer postOnce(String path, byte[] json, Login login) throws ClusterException {
        return ScopedValue.where(ONLY_HOST, lastAnswered)
                .call(() -> send("POST", path, json, MAX_RESPONSE_BYTES, login));
    }

    /**
     * The same with a compressed body. It is compressed before it is sent, and not while, because a signature covers
     * the bytes as they are sent, and because some proxies refuse a chunked request.
     */
    public Answer postOnceCompressed(String path, byte[] json, Login login) throws ClusterException {
        Login declaring = (method, url, body) -> {
            var headers = new HashMap<>(login.headers(method, url, body));
            headers.put("Content-Encoding", "gzip");
            return headers;
        };
        return postOnce(path, Gzip.compress(json), declaring);
    }

    public Login login() {
        return access.login();
    }

    /** See {@link ClusterAccess#batchSize}. */
    public int batchSize() {
        return access.batchSize();
    }

    /**
     * Searches the documents as they are stored. In OpenSearch, the default search pipeline of an index could otherwise
     * filter or change them. An engine without search pipelines rejects the parameter, and gets the search again.
     *
     * @param path with at least one parameter
     * @param mayBeLarge allows a response of 32 MiB instead of 8
     */
    public Answer search(String path, Map<String, ?> body, boolean mayBeLarge) throws ClusterException {
        if (lacksSearchPipelinesUntil.hasPassed()) {
            String bypassing = path + "&search_pipeline=_none";
            var answer = mayBeLarge ? post(bypassing, body) : postForSmallAnswer(bypassing, body);
            if (answer.status() != 400 || !answer.error().contains("unrecognized parameter: [search_pipeline]")) {
                return answer;
            }
            lacksSearchPipelinesUntil = Deadline.after(RECHECK_PIPELINES_AFTER);
        }
        return mayBeLarge ? post(path, body) : postForSmallAnswer(path, body);
    }

    /** For a request that the caller can split if it fails, or sends in several threads. */
    public Answer postForSmallAnswer(String path, Map<String, ?> body) throws ClusterException {
        return send("POST", path, Sources.writeRequest(body), MAX_RESPONSE_BYTES / 4, access.login());
    }

    private Answer send(String method, String path, byte[] json, int maxResponseBytes, Login login)
            throws ClusterException {
        var request = new Request(method, path);
        if (json.length > 0) {
            request.setEntity(new ByteArrayEntity(json, ContentType.APPLICATION_JSON));
        }
        var options = RequestOptions.DEFAULT.toBuilder()
                .setHttpAsyncResponseConsumerFactory(new BasicAsyncResponseConsumerFactory(maxResponseBytes));
        logIn(login, method, path, json).forEach(options::addHeader);
        request.setOptions(options);
        try {
            var response = perform(request);
            byte[] body = response.getEntity() == null ? new byte[0] : EntityUtils.toByteArray(response.getEntity());
            return new Answer(response.getStatusCode(), Sources.parseAnswer(body), name);
        } catch (IOException failed) {
            if (isTooLarge(failed)) {
                throw new UnreadableResponseException(
                        "a response of " + name + " is larger than " + (maxResponseBytes >> 20) + " MiB", failed);
            }
            throw new ClusterException(ClusterException.Kind.UNAVAILABLE,
                    name + " does not answer: " + failed.getMessage(), failed);
        }
    }

    private static boolean isTooLarge(IOException failed) {
        return Stream.iterate((Throwable) failed, Objects::nonNull, Throwable::getCause)
                .anyMatch(ContentTooLongException.class::isInstance);
    }

    private Map<String, String> logIn(Login login, String method, String path, byte[] json) throws ClusterException {
        try {
            return login.headers(method, URI.create(access.urls().getFirst() + path), json);
        } catch (IllegalStateException unreadable) {
            throw new ClusterException(ClusterException.Kind.REFUSED,
                    "the login can't be read: " + unreadable.getMessage(), unreadable);
        }
    }

    private Response perform(Request request) throws IOException {
        try {
            var response = current().performRequest(request);
            lastAnswered = response.getHost();
            return response;
        } catch (ResponseException serverError) {
            return serverError.getResponse();
        }
    }

    /** Every request gets here, so only a change of the certificates takes a lock. */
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
