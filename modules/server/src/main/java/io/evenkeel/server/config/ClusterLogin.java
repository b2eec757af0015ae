package io.evenkeel.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.channels.Secret;
import io.evenkeel.probe.http.Login;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The login to a cluster.
 *
 * @param user null for an API key
 */
public record ClusterLogin(@Nullable String user, Secret secret) implements Login {

    @Override
    public Optional<String> header() {
        return Optional.of(user == null
                ? "ApiKey " + secret.value()
                : "Basic " + Base64.getEncoder().encodeToString((user + ":" + secret.value()).getBytes(UTF_8)));
    }

    /** Reads {@code apiKey}, or {@code user} and {@code password}. */
    static Login read(Section section) {
        var secrets = new SecretReader();
        var user = section.optionalText("user");
        var apiKey = secrets.optional(section, "apiKey");
        var password = secrets.optional(section, "password");
        if (user.isPresent() != password.isPresent()) {
            section.complain(user.isPresent() ? "user" : "password", "needs both user and password");
        }
        if (apiKey.isPresent() && password.isPresent()) {
            section.complain("apiKey", "must not be set together with user and password");
        }
        return apiKey.or(() -> password)
                .<Login>map(secret -> new ClusterLogin(user.orElse(null), secret))
                .orElse(Login.NONE);
    }
}
