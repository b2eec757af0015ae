package io.evenkeel.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.util.Base64;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** How to reach one cluster of a service. What it leaves out comes from the {@link FailoverClient}. Immutable. */
public final class Cluster {
    private final String name;
    private final URI url;
    private final @Nullable String authorization;
    private final @Nullable SSLContext sslContext;

    private Cluster(String name, URI url, @Nullable String authorization, @Nullable SSLContext sslContext) {
        this.name = name;
        this.url = url;
        this.authorization = authorization;
        this.sslContext = sslContext;
    }

    /**
     * @param name the cluster's name in Evenkeel's configuration, such as {@code primary}
     * @param url such as {@code https://primary.example.com:9200}. The service's name must lead to the addresses of
     *     this host while the cluster is active
     */
    public static Cluster of(String name, String url) {
        if (!url.matches("https?://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+])(:\\d{1,5})?/?")) {
            // The value is left out, because it may contain a password.
            throw new IllegalArgumentException("url must look like https://search.example.com:9200, without a path. "
                    + "Pass a login to basicAuth or apiKey");
        }
        return new Cluster(name, URI.create(url), null, null);
    }

    public Cluster basicAuth(String user, String password) {
        String login = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
        return authorization("Basic " + login);
    }

    /** Takes the key in its encoded form. */
    public Cluster apiKey(String key) {
        return authorization("ApiKey " + key);
    }

    /** Takes the value of that header, for any other kind of login. */
    public Cluster authorization(String value) {
        return new Cluster(name, url, value, sslContext);
    }

    /** The cluster's certificate must be valid for the host of its URL. */
    public Cluster sslContext(SSLContext context) {
        return new Cluster(name, url, authorization, context);
    }

    Cluster withDefaults(Cluster shared) {
        return new Cluster(name, url, authorization == null ? shared.authorization : authorization,
                sslContext == null ? shared.sslContext : sslContext);
    }

    String name() {
        return name;
    }

    URI url() {
        return url;
    }

    String host() {
        return url.getHost();
    }

    @Nullable
    String login() {
        return authorization;
    }

    @Nullable
    SSLContext sslContext() {
        return sslContext;
    }

    @Override
    public String toString() {
        return name + " at " + url;
    }
}
