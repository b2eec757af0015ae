package io.evenkeel.dashboard.api;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The sessions of browsers. Only this process knows them, so no other process and no restart can bring back one that
 * has ended. A session also ends when its token is replaced. Thread-safe.
 */
final class Sessions {

    /** One shift on call. */
    static final Duration LIFETIME = Duration.ofHours(12);
    /** A further session ends the oldest one of the same token, and never that of another. */
    static final int MAX_PER_TOKEN = 100;

    private final Tokens tokens;
    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();
    private final SequencedMap<String, Session> open = new LinkedHashMap<>();

    /** @param token its text when the session began */
    private record Session(String owner, String token, Instant expiry) {}

    Sessions(Tokens tokens, InstantSource clock) {
        this.tokens = tokens;
        this.clock = clock;
    }

    /** Returns the value of {@code Set-Cookie}. */
    synchronized String open(SessionCookie cookie, String owner, String token, boolean secure) {
        var own = open.entrySet()
                .stream()
                .filter(each -> each.getValue().owner().equals(owner))
                .map(Map.Entry::getKey)
                .toList();
        if (own.size() >= MAX_PER_TOKEN) {
            open.remove(own.getFirst());
        }
        byte[] bytes = new byte[32];
        random.nextBytes(bytes);
        String id = HexFormat.of().formatHex(bytes);
        open.put(id, new Session(owner, token, clock.instant().plus(LIFETIME)));
        return cookie.set(id, LIFETIME) + (secure ? "; Secure" : "");
    }

    /** Returns the value of {@code Set-Cookie}. */
    synchronized String end(SessionCookie cookie) {
        cookie.id().ifPresent(open::remove);
        return cookie.set("", Duration.ZERO);
    }

    Optional<Token> owner(SessionCookie cookie) {
        return cookie.id()
                .flatMap(this::find)
                .filter(session -> clock.instant().isBefore(session.expiry()))
                .flatMap(session -> tokens.owner(session.token()));
    }

    private synchronized Optional<Session> find(String id) {
        return Optional.ofNullable(open.get(id));
    }
}
