package io.evenkeel.writer;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * How the writer reaches a cluster. Both suppliers are called for each request, because secrets and certificates
 * change.
 *
 * @param urls nodes or load balancers, used in turn
 * @param authorization value of the header {@code Authorization}; empty for none
 * @param tls returns the same object until the certificates change
 */
public record ClusterAccess(List<URI> urls, Supplier<Optional<String>> authorization, Supplier<SSLContext> tls) {

    public ClusterAccess {
        urls = urls.stream().map(url -> URI.create(url.toString().replaceFirst("/+$", ""))).toList();
    }
}
