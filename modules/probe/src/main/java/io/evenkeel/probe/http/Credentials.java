package io.evenkeel.probe.http;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How to connect to a cluster.
 *
 * @param caFile PEM file with the certificates to trust; null trusts those of the JDK
 * @param certificate null if the nodes require none
 */
public record Credentials(Login login, @Nullable Path caFile, @Nullable ClientCertificate certificate) {

    /** No API key, the JDK's certificates. */
    public static final Credentials NONE = new Credentials(Login.NONE, null);

    /** Without a client certificate. */
    public Credentials(Login login, @Nullable Path caFile) {
        this(login, caFile, null);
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
