package io.evenkeel.channels.http;

import io.evenkeel.channels.Redactor;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.events.proxy.EnvironmentProxy;
import io.evenkeel.events.url.HttpUrl;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/**
 * Calls receivers over HTTP/1.1, through the proxy of {@link EnvironmentProxy}. The call timeout covers everything from
 * the connection to the last byte of the response. Redirects are not followed, because a notification must not go to
 * another receiver. Receipts never contain the message of an exception, because it may quote a secret URL. Thread-safe.
 */
public final class HttpPoster implements AutoCloseable {

    static final int MAX_RESPONSE_BYTES = 8 * 1024;

    private final HttpClient client;
    private final Duration callTimeout;
    private final InstantSource clock;

    /** @param callTimeout the timeout of a whole call. Connecting may take up to half of it */
    public HttpPoster(Duration callTimeout, InstantSource clock) {
        this(callTimeout, clock, EnvironmentProxy.OWN);
    }

    HttpPoster(Duration callTimeout, InstantSource clock, EnvironmentProxy proxy) {
        if (!callTimeout.isPositive()) {
            throw new IllegalArgumentException("call timeout must be over 0, was " + callTimeout);
        }
        this.callTimeout = callTimeout;
        this.clock = clock;
        var builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(callTimeout.dividedBy(2))
                .proxy(proxy);
        // With an authenticator, Java throws an exception for the status 401, which then looks like a temporary
        // failure.
        this.client = (proxy.hasCredentials() ? builder.authenticator(proxy.authenticator()) : builder).build();
    }

    /**
     * Makes one attempt.
     *
     * @param request builds the request. An {@link IllegalStateException} means that a secret cannot be read now
     * @param interpret turns a response into a receipt. It is never called for 408, 429 or 5xx, which are temporary
     *     failures
     */
    public Receipt send(Supplier<HttpCall> request, Function<ReceiverResponse, Receipt> interpret) {
        HttpCall call;
        try {
            call = request.get();
        } catch (IllegalStateException e) {
            return new Receipt.RetryLater("no secret: " + e.getMessage(), Optional.empty());
        }
        var url = HttpUrl.parse(call.address());
        if (url.isEmpty()) {
            return later("the URL " + HttpUrl.rule(call.address()));
        }
        try {
            var answer = exchange(url.get(), call);
            return isTemporary(answer.status()) ? answer.retryLater() : interpret.apply(answer);
        } catch (IllegalArgumentException _) {
            return later("a header has a name or a value that HTTP does not allow");
        } catch (TimeoutException _) {
            return later("no response within " + callTimeout.toMillis() + " ms");
        } catch (ExecutionException e) {
            return later(message(Objects.requireNonNullElse(e.getCause(), e)));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return later("interrupted");
        }
    }

    /** Returns whether the HTTP status reports a timeout, a rate limit or a server error. */
    public static boolean isTemporary(int status) {
        return status == 408 || status == 429 || status >= 500;
    }

    private ReceiverResponse exchange(URI url, HttpCall call)
            throws InterruptedException, ExecutionException, TimeoutException {
        var request = HttpRequest.newBuilder(url).header("User-Agent", "evenkeel");
        call.headers().forEach(request::header);
        request.method(call.method(),
                call.body().length == 0
                        ? HttpRequest.BodyPublishers.noBody()
                        : HttpRequest.BodyPublishers.ofByteArray(call.body()));
        // The timeout of HttpRequest covers only the headers, so use a timeout that includes the body.
        CompletableFuture<HttpResponse<String>> running =
                client.sendAsync(request.build(), _ -> new TruncatedBody(MAX_RESPONSE_BYTES));
        try {
            return answer(running.get(callTimeout.toNanos(), TimeUnit.NANOSECONDS), Redactor.of(call.secrets()));
        } finally {
            var _ = running.cancel(true);
        }
    }

    private ReceiverResponse answer(HttpResponse<String> response, Redactor redactor) {
        var retryAfter =
                response.headers().firstValue("Retry-After").flatMap(value -> RetryAfter.of(value, clock.instant()));
        String body = redactor.redacted(response.body());
        return new ReceiverResponse(response.statusCode(), body,
                redactor.detail("HTTP " + response.statusCode() + ": " + body), retryAfter);
    }

    private String message(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnresolvedAddressException) {
                return "unknown host";
            }
        }
        return switch (failure) {
            case HttpConnectTimeoutException _ -> "no connection within " + callTimeout.dividedBy(2).toMillis() + " ms";
            case HttpTimeoutException _ -> "no response within " + callTimeout.toMillis() + " ms";
            case ConnectException _ -> "connection refused";
            case SSLException _ -> "TLS failed: " + failure.getMessage();
            case IOException _ -> "connection broken: " + failure.getClass().getSimpleName();
            default -> "failed: " + failure.getClass().getSimpleName();
        };
    }

    private static Receipt later(String detail) {
        return new Receipt.RetryLater(detail, Optional.empty());
    }

    /** Aborts running calls. */
    @Override
    public void close() {
        client.shutdownNow();
    }
}
