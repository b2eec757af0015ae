package io.evenkeel.dashboard.api;

import io.evenkeel.http.Request;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds out who has sent a request: by a token, by a session, or by a trusted proxy, in this order. */
record Logins(Tokens tokens, Sessions sessions, Optional<TrustedProxy> proxy) {

    private static final Pattern BEARER = Pattern.compile("(?i:Bearer) +([!-~]+) *");

    /** Empty if the request has no login at all. */
    Optional<Caller> caller(Request request) throws LoginRefusedException {
        var own = own(request);
        if (own.isPresent()) {
            return own.map(token -> new Caller(token.name(), token.access(),
                    bearer(request).isPresent() ? Caller.Login.TOKEN : Caller.Login.SESSION,
                    () -> own(request).isPresent()));
        }
        var forwarded = proxy.isPresent() ? proxy.get().caller(request) : Optional.<Caller>empty();
        if (forwarded.isEmpty() && !request.headers("Authorization").isEmpty()) {
            throw new LoginRefusedException("unknown token");
        }
        if (forwarded.isEmpty() && SessionCookie.of(request).id().isPresent()) {
            throw new LoginRefusedException("unknown or ended session");
        }
        return forwarded;
    }

    private Optional<Token> own(Request request) {
        return bearer(request).map(tokens::owner).orElseGet(() -> sessions.owner(SessionCookie.of(request)));
    }

    /** Empty if there is not exactly one well-formed token. */
    static Optional<String> bearer(Request request) {
        var headers = request.headers("Authorization");
        if (headers.size() != 1) {
            return Optional.empty();
        }
        var bearer = BEARER.matcher(headers.getFirst());
        return bearer.matches() ? Optional.of(bearer.group(1)) : Optional.empty();
    }
}
