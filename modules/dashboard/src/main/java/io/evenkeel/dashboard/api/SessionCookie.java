package io.evenkeel.dashboard.api;

import io.evenkeel.http.Request;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The cookie with the id of a session. A browser shares its cookies between all ports of a host (RFC 6265, section
 * 8.5). So the name contains the port, or two dashboards on one host would sign each other out.
 *
 * @param id empty if the request has no such cookie
 */
record SessionCookie(String name, Optional<String> id) {

    private static final Pattern PORT = Pattern.compile(":([0-9]{1,5})$");
    private static final Pattern COOKIE = Pattern.compile("(?:^|; ?)([a-z0-9-]+)=([0-9a-f]{64})(?=;|$)");

    static SessionCookie of(Request request) {
        return of(request.header("Host"), request.header("Cookie"));
    }

    static SessionCookie of(String host, String cookies) {
        var port = PORT.matcher(host);
        String name = "evenkeel-session" + (port.find() ? "-" + port.group(1) : "");
        return new SessionCookie(name,
                COOKIE.matcher(cookies)
                        .results()
                        .filter(cookie -> cookie.group(1).equals(name))
                        .map(cookie -> cookie.group(2))
                        .findFirst());
    }

    /**
     * The value of {@code Set-Cookie}. Without a path, the browser uses that of the API as it sees it, which includes
     * the prefix of a proxy.
     */
    String set(String value, Duration lifetime) {
        return name + "=" + value + "; Max-Age=" + lifetime.toSeconds() + "; HttpOnly; SameSite=Strict";
    }
}
