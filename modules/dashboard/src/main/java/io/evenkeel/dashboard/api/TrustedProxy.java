package io.evenkeel.dashboard.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.action.Author;
import io.evenkeel.http.Request;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Accepts the identity that a proxy sends, and maps its groups to an access level. Thread-safe. */
final class TrustedProxy {

    /** An event stream then ends, and the page connects again. So the proxy checks its own session again. */
    static final Duration VALID_FOR = Duration.ofMinutes(1);

    private final Verifier verifier;
    private final Map<String, Permission> groups;
    private final InstantSource clock;

    record Identity(String name, List<String> groups) {}

    @FunctionalInterface
    interface Verifier {
        /** Empty if the request claims no identity. */
        Optional<Identity> verify(Request request) throws LoginRefusedException;
    }

    TrustedProxy(ProxySettings settings, InstantSource clock) {
        this.groups = settings.groups();
        this.clock = clock;
        verifier = switch (settings.evidence()) {
            case ProxySettings.Jwt jwt -> new JwtVerifier(jwt, new JwtKeys(jwt, clock), clock);
            case ProxySettings.SharedSecret shared -> {
                var secret = shared.tokenText();
                yield request -> verifyHeaders(request, secret);
            }
        };
    }

    Optional<Caller> caller(Request request) throws LoginRefusedException {
        var identity = verifier.verify(request).orElse(null);
        if (identity == null) {
            return Optional.empty();
        }
        if (Author.isReserved(identity.name())) {
            throw LoginRefusedException.ofIdentified("the name evenkeel is reserved for Evenkeel's own orders");
        }
        var access = identity.groups()
                .stream()
                .flatMap(group -> Stream.ofNullable(groups.get(group)))
                .max(Comparator.naturalOrder())
                .orElseThrow(() -> LoginRefusedException
                        .ofIdentified("none of the groups of " + Author.verified(identity.name()) + " has access"));
        var end = clock.instant().plus(VALID_FOR);
        return Optional
                .of(new Caller(identity.name(), access, Caller.Login.PROXY, () -> clock.instant().isBefore(end)));
    }

    private static Optional<Identity> verifyHeaders(Request request, TokenText secret) throws LoginRefusedException {
        var names = request.headers("X-Forwarded-User");
        if (names.isEmpty()) {
            return Optional.empty();
        }
        byte[] sent = TokenText.digest(request.header("X-Evenkeel-Proxy-Secret"));
        if (secret.digest().filter(known -> MessageDigest.isEqual(sent, known)).isEmpty()) {
            throw new LoginRefusedException("X-Evenkeel-Proxy-Secret is missing or wrong");
        }
        var groups = request.headers("X-Forwarded-Groups");
        // A proxy that adds its header, and does not replace that of the client, must not let the client choose.
        if (names.size() > 1 || groups.size() > 1 || names.getFirst().isBlank()) {
            throw new LoginRefusedException("the proxy must send one X-Forwarded-User and one X-Forwarded-Groups");
        }
        return Optional.of(new Identity(decoded(names.getFirst()),
                groups.stream().flatMap(list -> Stream.of(decoded(list).split(",", -1))).map(String::strip).toList()));
    }

    /** Proxies send UTF-8, but HTTP reads each byte of a header as a character. */
    private static String decoded(String header) {
        return new String(header.getBytes(ISO_8859_1), UTF_8);
    }
}
