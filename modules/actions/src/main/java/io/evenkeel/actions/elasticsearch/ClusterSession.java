package io.evenkeel.actions.elasticsearch;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.login.AwsRefusal;
import io.evenkeel.events.json.Json;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one read or one call. They share one deadline, because no call may outlast the lease of its claim.
 * Elastic's clients have no such deadline.
 */
final class ClusterSession implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_BYTES = 32 * 1024 * 1024;

    private final AdminAccess access;
    private final HttpClient http;
    private final List<URI> urls;
    private long deadlineNanos;

    ClusterSession(AdminAccess access, Duration timeout) {
        this.access = access;
        http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(access.tls().get())
                .connectTimeout(CONNECT_TIMEOUT)
                .build();
        deadlineNanos = System.nanoTime() + timeout.toNanos();
        // A node that hangs must not get every attempt.
        urls = new ArrayList<>(access.urls());
        Collections.shuffle(urls);
    }

    /** Begins the next read or call on the same connection. */
    void renew(Duration timeout) {
        deadlineNanos = System.nanoTime() + timeout.toNanos();
    }

    ClusterId cluster() {
        return access.cluster();
    }

    /** The path of these indices or patterns. */
    static String path(Collection<String> indices) {
        return indices.stream().map(index -> URLEncoder.encode(index, UTF_8)).collect(Collectors.joining(",", "/", ""));
    }

    /** The values of a setting that is a list, or a text with commas. */
    static SortedSet<String> values(JsonNode setting) {
        var values = setting.isArray()
                ? setting.valueStream().map(JsonNode::asText)
                : Stream.of(setting.asText().split(",", -1));
        return values.map(String::strip)
                .filter(value -> !value.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** With the parts {@code persistent} and {@code transient}, and flat keys. */
    JsonNode settings() throws CallFailedException {
        return get("/_cluster/settings?flat_settings=true");
    }

    JsonNode get(String path) throws CallFailedException {
        return send("GET", path, null);
    }

    void put(String path, @Nullable Object body) throws CallFailedException {
        change("PUT", path, body);
    }

    /** Returns when all nodes have acknowledged the change. */
    void change(String method, String path, @Nullable Object body) throws CallFailedException {
        if (!send(method, path, body).path("acknowledged").asBoolean()) {
            throw new CallFailedException(new CallResult.NoAnswer(cluster() + " has not acknowledged " + path));
        }
    }

    /** Tries the next address only if the request was not sent. */
    JsonNode send(String method, String path, @Nullable Object body) throws CallFailedException {
        try {
            var request = request(method, path, body == null ? new byte[0] : Json.bytes(body));
            return read(http.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofString(), MAX_BYTES))
                    .get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException failed) {
            var cause = failed.getCause();
            boolean notSent = cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException
                    || cause instanceof SSLHandshakeException;
            if (notSent && urls.size() > 1) {
                urls.removeFirst();
                return send(method, path, body);
            }
            throw noAnswer(String.valueOf(cause));
        } catch (TimeoutException _) {
            throw noAnswer("timed out");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw noAnswer("the process stops");
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException("maps of texts are always JSON", impossible);
        }
    }

    private HttpRequest request(String method, String path, byte[] body) throws CallFailedException {
        if (System.nanoTime() - deadlineNanos >= 0) {
            throw noAnswer("timed out");
        }
        var url = URI.create(urls.getFirst().toString().replaceFirst("/+$", "") + path);
        var request = HttpRequest.newBuilder(url)
                .method(method, BodyPublishers.ofByteArray(body))
                .header("Content-Type", "application/json");
        try {
            var headers = new HashMap<>(access.login().headers(method, url, body));
            // This client insists on setting it itself, to the same value.
            headers.remove("Host");
            headers.forEach(request::header);
            return request.build();
        } catch (IllegalStateException unreadable) {
            throw new CallFailedException(new CallResult.Denied(
                    "the admin login of " + cluster() + " can't be read: " + unreadable.getMessage()));
        } catch (IllegalArgumentException _) {
            // The message of this exception contains the secret.
            throw new CallFailedException(new CallResult.Denied(
                    "the admin login of " + cluster() + " has a line break or another control character"));
        }
    }

    private JsonNode read(HttpResponse<String> response) throws CallFailedException {
        var body = Json.tree(response.body());
        int status = response.statusCode();
        if (status == 200 && body.isContainerNode()) {
            return body;
        }
        String error = (cluster() + " answers "
                + AwsRefusal.in(status, body).orElseGet(() -> status + " " + body.at("/error/reason").asText()))
                .strip();
        throw new CallFailedException(switch (status) {
            case 401, 403 -> new CallResult.Denied(error + ". Check the login in clusters.admin");
            // Earlier requests of the same call may have taken effect.
            case 429 -> new CallResult.NoAnswer(error);
            default -> status >= 500 ? new CallResult.NoAnswer(error) : new CallResult.Denied(error);
        });
    }

    private CallFailedException noAnswer(String why) {
        return new CallFailedException(new CallResult.NoAnswer(cluster() + ": " + why));
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
