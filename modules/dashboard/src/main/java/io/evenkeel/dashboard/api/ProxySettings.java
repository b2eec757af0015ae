package io.evenkeel.dashboard.api;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A proxy that signs people in.
 *
 * @param groups the access of each group; a person gets the highest of their groups, and none without one
 */
public record ProxySettings(Evidence evidence, Map<String, Permission> groups) {

    /** What shows that an identity comes from the proxy. Any caller can send a header with a name. */
    public sealed interface Evidence {}

    /** For the components, see {@link Token}. */
    public record SharedSecret(String source, Supplier<String> text) implements Evidence {

        /** Why the API must not start with it. Empty if it cannot be read, because that may change. */
        public Optional<String> fault() {
            return tokenText().isTooShort()
                    ? Optional.of("api.proxy.secret (" + source + ") must have at least " + TokenText.MIN_LENGTH
                            + " characters")
                    : Optional.empty();
        }

        TokenText tokenText() {
            return new TokenText(new Token("api.proxy.secret", source, Permission.READ, text), System::nanoTime);
        }
    }

    /**
     * A signed JSON Web Token.
     *
     * @param header that carries it, with or without {@code Bearer}
     * @param keys a JSON Web Key Set; with a load balancer, the address below which each key has its id as its name
     * @param loadBalancer ARN of the Application Load Balancer that signs; null if the issuer signs
     */
    public record Jwt(String header, URI keys, @Nullable String loadBalancer, String issuer, String audience,
            String nameClaim, String groupsClaim) implements Evidence {}

    public ProxySettings {
        groups = Map.copyOf(groups);
    }
}
