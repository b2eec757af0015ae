package io.evenkeel.client;

import co.elastic.clients.transport.http.TransportHttpClient.Response;
import co.elastic.clients.transport.rest5_client.low_level.ResponseException;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** How one request to one cluster ended. It has either a response or an error. */
record Attempt(@Nullable Response response, @Nullable Throwable error) {
    private static final int NO_ANSWER = 0;
    private static final Set<Integer> UNAVAILABLE = Set.of(429, 502, 503, 504);

    static Attempt failed(Throwable error) {
        return new Attempt(null, error);
    }

    /** The official client returns 4xx as a response, and throws at 5xx. */
    int status() {
        if (error instanceof ResponseException refused) {
            return refused.getResponse().getStatusCode();
        }
        return response == null ? NO_ANSWER : response.statusCode();
    }

    boolean isUnanswered() {
        return status() == NO_ANSWER && error instanceof IOException;
    }

    boolean isUnavailable() {
        return isUnanswered() || UNAVAILABLE.contains(status());
    }

    @Nullable
    String retryAfter() {
        if (error instanceof ResponseException refused) {
            return refused.getResponse().getHeader("Retry-After");
        }
        return response == null ? null : response.header("Retry-After");
    }
}
