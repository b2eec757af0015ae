package io.evenkeel.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.actions.aws.SigV4Login;
import io.evenkeel.channels.Secret;
import io.evenkeel.elasticsearch.login.Login;
import java.net.URI;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A login to a cluster with a password or an API key.
 *
 * @param user null for an API key
 */
public record ClusterLogin(@Nullable String user, Secret secret) implements Login {

    /** The value of the header {@code Authorization}. It reads the secret each time, because secrets change. */
    public String authorization() {
        return user == null
                ? "ApiKey " + secret.value()
                : "Basic " + Base64.getEncoder().encodeToString((user + ":" + secret.value()).getBytes(UTF_8));
    }

    @Override
    public Map<String, String> headers(String method, URI url, byte[] body) {
        return Map.of(AUTHORIZATION, authorization());
    }

    /**
     * Reads any kind of login.
     *
     * @param hasOneHost whether all requests go to the same host, which a signature names
     */
    static Login read(Section section, boolean hasOneHost) {
        var withSecret = readWithSecret(section);
        if (!section.has("sigv4")) {
            return withSecret.map(Login.class::cast).orElse(Login.NONE);
        }
        String region = DnsReader.region(section.section("sigv4"), null);
        if (region == null) {
            section.complain("sigv4", "must name the Region of the domain, such as {region: us-east-1}");
        } else if (withSecret.isPresent()) {
            section.complain("sigv4", "must not be set together with apiKey, or with user and password");
        } else if (!hasOneHost) {
            section.complain("sigv4",
                    "needs the endpoint of the domain as the only address. Remove seeds, nodes and urls");
        }
        return new SigV4Login(Objects.requireNonNullElse(region, "missing"));
    }

    /** Reads {@code apiKey}, or {@code user} and {@code password}. */
    static Optional<ClusterLogin> readWithSecret(Section section) {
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
        return apiKey.or(() -> password).map(secret -> new ClusterLogin(user.orElse(null), secret));
    }
}
