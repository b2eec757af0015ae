package io.evenkeel.probe.http;

import io.evenkeel.core.probe.LoginProblem;
import io.evenkeel.events.json.Json;
import java.util.List;
import java.util.Optional;

/**
 * An error that Elasticsearch or OpenSearch reports in its own format. Only the server itself sends this, so it is
 * alive.
 *
 * @param type such as {@code index_closed_exception}; may be empty
 * @param reason for people; may be empty
 * @param causes types of all errors in the response
 * @param credentials why an API key was not accepted; may be empty
 */
record ServerError(int status, String type, String reason, List<String> causes, String credentials) {

    /** The security plugin of OpenSearch sends this text instead of JSON. */
    private static final String UNAUTHORIZED = "Unauthorized";

    static Optional<ServerError> in(ProbeResponse.Response response) {
        int status = response.status();
        if (status == 401 && response.body().strip().equals(UNAUTHORIZED)) {
            return Optional.of(new ServerError(status, "", UNAUTHORIZED, List.of(), ""));
        }
        var body = Json.tree(response.body());
        var error = body.path("error");
        boolean text = error.isTextual() && body.path("status").asInt() == status;
        if (status < 400 || !(text || error.path("type").isTextual())) {
            return Optional.empty();
        }
        return Optional.of(new ServerError(status, error.path("type").asText(),
                text ? error.asText() : error.path("reason").asText(), error.findValuesAsText("type"),
                error.path("additional_unsuccessful_credentials").asText()));
    }

    @Override
    public String toString() {
        String cause =
                causes.stream().filter(other -> !other.equals(type)).findFirst().map(other -> ", " + other).orElse("");
        return describeLogin() + "HTTP " + status + (type.isEmpty() ? "" : " " + type) + cause
                + (reason.isEmpty() ? "" : ", " + reason);
    }

    /** Elasticsearch says that it "encountered a failure" if it could not read the key from its security index. */
    LoginProblem login() {
        if (status != 401) {
            return LoginProblem.NONE;
        }
        return credentials.contains("encountered a failure") ? LoginProblem.UNAVAILABLE : LoginProblem.REFUSED;
    }

    private String describeLogin() {
        String why = credentials.isEmpty() ? ": " : " (" + credentials + "): ";
        return switch (login()) {
            case NONE -> "";
            case REFUSED -> "Agents cannot log in" + why;
            case UNAVAILABLE -> "All API keys fail" + why;
        };
    }
}
