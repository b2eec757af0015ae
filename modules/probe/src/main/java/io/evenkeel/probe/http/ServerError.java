package io.evenkeel.probe.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.probe.AuthProblem;
import io.evenkeel.events.json.Json;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An error response in the format of Elasticsearch or OpenSearch. Only the server itself sends this format, so it
 * proves that the server is alive.
 *
 * @param type the error type, such as {@code index_closed_exception}
 * @param reason the human-readable message
 * @param causes the types of all errors in the response
 * @param credentials why an API key was not accepted
 */
record ServerError(int status, @Nullable String type, @Nullable String reason, List<String> causes,
        @Nullable String credentials) {

    /** The security plugin of OpenSearch sends this text instead of JSON. */
    private static final String UNAUTHORIZED = "Unauthorized";

    static Optional<ServerError> in(ProbeResponse.Response response) {
        int status = response.status();
        if (status == 401 && response.body().strip().equals(UNAUTHORIZED)) {
            return Optional.of(new ServerError(status, null, UNAUTHORIZED, List.of(), null));
        }
        var body = Json.tree(response.body());
        var error = body.path("error");
        boolean text = error.isTextual() && body.path("status").asInt() == status;
        if (status < 400 || !(text || error.path("type").isTextual())) {
            return Optional.empty();
        }
        return Optional
                .of(new ServerError(status, stated(error.path("type")), stated(text ? error : error.path("reason")),
                        error.findValuesAsText("type"), stated(error.path("additional_unsuccessful_credentials"))));
    }

    private static @Nullable String stated(JsonNode field) {
        return field.asText().isEmpty() ? null : field.asText();
    }

    @Override
    public String toString() {
        String cause =
                causes.stream().filter(other -> !other.equals(type)).findFirst().map(other -> ", " + other).orElse("");
        return describeAuthentication() + "HTTP " + status + (type == null ? "" : " " + type) + cause
                + (reason == null ? "" : ", " + reason);
    }

    /**
     * Determines whether a 401 means that the credentials were rejected, or that they could not be checked.
     * Elasticsearch reports "encountered a failure" if it cannot read an API key from its security index.
     */
    AuthProblem authProblem() {
        if (status != 401) {
            return AuthProblem.NONE;
        }
        return credentials != null && credentials.contains("encountered a failure")
                ? AuthProblem.UNAVAILABLE
                : AuthProblem.REFUSED;
    }

    private String describeAuthentication() {
        String why = credentials == null ? ": " : " (" + credentials + "): ";
        return switch (authProblem()) {
            case NONE -> "";
            case REFUSED -> "The probes cannot authenticate" + why;
            case UNAVAILABLE -> "All API keys fail" + why;
        };
    }
}
