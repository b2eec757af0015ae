package io.evenkeel.events.proxy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the HTTP proxy from the environment variables {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY},
 * in upper or lower case. {@code NO_PROXY} is a list of host names (which include their subdomains), IP addresses and
 * networks such as {@code 10.0.0.0/8}. Connections to localhost never use a proxy.
 */
public final class EnvironmentProxy extends ProxySelector {

    /** Selects the HTTP proxy from the environment variables of this process, such as {@code HTTPS_PROXY}. */
    public static final EnvironmentProxy OWN = new EnvironmentProxy(System::getenv);

    private final Function<String, @Nullable String> environment;
    private final List<String> direct;

    /**
     * Creates a selector for the given environment.
     *
     * @param environment returns null for a variable that is not set, like {@link System#getenv(String)}
     */
    public EnvironmentProxy(Function<String, @Nullable String> environment) {
        this.environment = environment;
        this.direct = Arrays.stream(variable("NO_PROXY").orElse("").split(",", -1))
                .map(entry -> entry.strip().toLowerCase(Locale.ROOT))
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.apply(name))
                .or(() -> Optional.ofNullable(environment.apply(name.toLowerCase(Locale.ROOT))))
                .filter(value -> !value.isBlank());
    }

    @Override
    public List<Proxy> select(URI target) {
        String host = String.valueOf(target.getHost()).toLowerCase(Locale.ROOT);
        var proxy = isDirect(host) ? Optional.<URI>empty() : proxyFor(target.getScheme());
        return List.of(proxy.map(EnvironmentProxy::address).orElse(Proxy.NO_PROXY));
    }

    private Optional<URI> proxyFor(@Nullable String scheme) {
        String name = "https".equalsIgnoreCase(scheme) ? "HTTPS_PROXY" : "HTTP_PROXY";
        return variable(name).map(text -> address(name, text)).filter(proxy -> proxy.getHost() != null);
    }

    private static URI address(String variable, String text) {
        try {
            return URI.create(text.contains("://") ? text : "http://" + text);
        } catch (IllegalArgumentException _) {
            // Omit the cause, because its message quotes the password.
            throw new IllegalArgumentException(
                    variable + " is not a URL. Percent-encode special characters in its password");
        }
    }

    private static Proxy address(URI proxy) {
        return new Proxy(Proxy.Type.HTTP,
                new InetSocketAddress(proxy.getHost(), proxy.getPort() < 0 ? 80 : proxy.getPort()));
    }

    private boolean isDirect(String host) {
        return host.equals("localhost") || host.startsWith("127.") || host.equals("[::1]")
                || direct.stream().anyMatch(entry -> matches(entry, host));
    }

    private static boolean matches(String entry, String host) {
        if (entry.contains("/")) {
            return isIn(entry, host);
        }
        String name = entry.replaceFirst("^\\*?\\.", "");
        return entry.equals("*") || host.equals(name) || host.endsWith("." + name);
    }

    private static boolean isIn(String network, String host) {
        String[] parts = network.split("/", 2);
        try {
            byte[] address = InetAddress.ofLiteral(host).getAddress();
            byte[] base = InetAddress.ofLiteral(parts[0]).getAddress();
            int bits = Integer.parseInt(parts[1]);
            for (int bit = 0; bit < bits; bit++) {
                int mask = 0x80 >> (bit % 8);
                if (address.length != base.length || ((address[bit / 8] ^ base[bit / 8]) & mask) != 0) {
                    return false;
                }
            }
            return true;
        } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException noAddress) {
            return false;
        }
    }

    /** Returns whether the proxy URL has a user. */
    public boolean hasCredentials() {
        return Stream.of("HTTPS_PROXY", "HTTP_PROXY")
                .flatMap(name -> variable(name).stream())
                .anyMatch(url -> url.contains("@"));
    }

    /** Returns an authenticator for the user and password in the proxy URL. They are sent only to the proxy. */
    public Authenticator authenticator() {
        return new Authenticator() {
            @Override
            protected @Nullable PasswordAuthentication getPasswordAuthentication() {
                if (getRequestorType() != RequestorType.PROXY) {
                    return null;
                }
                return proxyFor("https").or(() -> proxyFor("http")).map(URI::getUserInfo).map(userInfo -> {
                    String[] parts = userInfo.split(":", 2);
                    return new PasswordAuthentication(parts[0], (parts.length > 1 ? parts[1] : "").toCharArray());
                }).orElse(null);
            }
        };
    }

    /** Opens a connection for code that does not use this selector by itself, such as the AWS SDK. */
    public HttpURLConnection open(URI target, Duration connectTimeout, Duration readTimeout) {
        try {
            var connection = (HttpURLConnection) target.toURL().openConnection(select(target).getFirst());
            connection.setAuthenticator(authenticator());
            connection.setConnectTimeout(Math.toIntExact(connectTimeout.toMillis()));
            connection.setReadTimeout(Math.toIntExact(readTimeout.toMillis()));
            return connection;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void connectFailed(URI target, SocketAddress proxy, IOException failure) {
        // Nothing to do, because the caller receives the same failure.
    }
}
