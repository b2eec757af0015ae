package io.evenkeel.dashboard.api;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Where the API listens, and which proxy it trusts.
 *
 * @param host address to bind; use {@code tls} for anything but loopback
 * @param port 0 for a free one
 * @param tls empty for plain HTTP
 * @param proxy empty if only tokens count
 */
public record ApiSettings(String host, int port, Optional<Tls> tls, Optional<ProxySettings> proxy) {

    public ApiSettings(String host, int port, Optional<Tls> tls) {
        this(host, port, tls, Optional.empty());
    }

    /**
     * PEM files, read at the start.
     *
     * @param certificateChain begins with the certificate of the server
     * @param privateKey PKCS#8 without a password; RSA, EC or Ed25519
     */
    public record Tls(Path certificateChain, Path privateKey) {}
}
