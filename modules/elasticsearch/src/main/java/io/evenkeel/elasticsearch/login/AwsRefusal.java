package io.evenkeel.elasticsearch.login;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** How Amazon OpenSearch Service refuses a request, before it reaches the cluster. */
public final class AwsRefusal {

    private static final int LONGEST = 200;

    private AwsRefusal() {}

    /** Its reason, for people. Empty if the answer has another form. */
    public static Optional<String> in(int status, JsonNode body) {
        if ((status != 401 && status != 403) || body.size() != 1) {
            return Optional.empty();
        }
        // After its first line, a message about a signature quotes the session token.
        return Optional.ofNullable(body.path("Message").textValue())
                .or(() -> Optional.ofNullable(body.path("message").textValue()))
                .flatMap(message -> message.lines().findFirst())
                // A message about a malformed login quotes that login.
                .map(line -> line.matches("(?i).*authorization header.*")
                        ? "it accepts only signed requests"
                        : line.substring(0, Math.min(line.length(), LONGEST)))
                .map(reason -> "HTTP " + status + " from AWS (check sigv4 and the access policy): " + reason);
    }
}
