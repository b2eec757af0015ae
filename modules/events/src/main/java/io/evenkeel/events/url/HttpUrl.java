package io.evenkeel.events.url;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** The addresses that a person may give to Evenkeel, in a file or on the command line. */
public final class HttpUrl {

    public static final int MAX_PORT = 65_535;

    private HttpUrl() {}

    /**
     * Refuses a login, because it would end up in logs, topics and alerts.
     *
     * @return the URL with its scheme in lower case; empty if the text breaks a {@link #rule}
     */
    public static Optional<URI> parse(String text) {
        try {
            var url = new URI(text);
            String scheme = String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT);
            boolean valid = (scheme.equals("http") || scheme.equals("https")) && url.getHost() != null
                    && url.getUserInfo() == null && url.getPort() <= MAX_PORT;
            return valid ? Optional.of(new URI(scheme + text.substring(scheme.length()))) : Optional.empty();
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    /** Whether there are both https and http URLs. If they share credentials, these are sent in clear text too. */
    public static boolean mixesSchemes(Collection<URI> urls) {
        return urls.stream().map(URI::getScheme).distinct().count() > 1;
    }

    /** What a refused text must be, for an error. It does not repeat the text, which may be a secret. */
    public static String rule(String refused) {
        // Java's HTTP clients and TLS refuse such a name.
        return refused.matches("(?i)https?://[^/@$]*_[^/@]*(/.*)?")
                ? "must not have an underscore in its host name. Use the IP address, or an alias without one"
                : "must be an http:// or https:// address without user and password, and with a port up to " + MAX_PORT;
    }
}
