package io.evenkeel.probe.http;

import io.evenkeel.elasticsearch.login.Login;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How to connect to a cluster.
 *
 * @param caFile PEM file with the certificates to trust; null trusts those of the JDK
 * @param certificate null if the nodes require none
 * @param scope where the login and the certificate go. All clients with these credentials share it
 */
public record Credentials(Login login, @Nullable Path caFile, @Nullable ClientCertificate certificate,
        LoginScope scope) {

    /** No API key, the JDK's certificates. */
    public static final Credentials NONE = new Credentials(Login.NONE, null);

    /** For no URL yet, see {@link #sentTo}. */
    public Credentials(Login login, @Nullable Path caFile, @Nullable ClientCertificate certificate) {
        this(login, caFile, certificate, new LoginScope(List.of()));
    }

    /** The same without a client certificate. */
    public Credentials(Login login, @Nullable Path caFile) {
        this(login, caFile, null);
    }

    /**
     * The same secrets with a new scope.
     *
     * @param configured URLs from the configuration or the command line, as texts or URIs. Never from a topic or a
     *     response
     */
    public Credentials sentTo(Collection<?> configured) {
        return new Credentials(login, caFile, certificate, new LoginScope(configured));
    }

    /** Whether there is a login or a client certificate. */
    public boolean hasSecret() {
        return !login.equals(Login.NONE) || certificate != null;
    }

    /** Whether requests to this URL must go without the login and the client certificate. */
    public boolean areWithheldFrom(String url) {
        return hasSecret() && !scope.contains(url);
    }

    /** The files that it needs. */
    public List<Path> files() {
        return Stream
                .concat(Stream.ofNullable(caFile),
                        Stream.ofNullable(certificate).flatMap(own -> Stream.of(own.chain(), own.key())))
                .toList();
    }

    /** Without the login, so that no log line or exception can show it. */
    @Override
    public String toString() {
        return "Credentials[caFile=" + caFile + "]";
    }
}
