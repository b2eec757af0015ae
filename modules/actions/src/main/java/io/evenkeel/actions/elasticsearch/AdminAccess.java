package io.evenkeel.actions.elasticsearch;

import io.evenkeel.core.cluster.ClusterId;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * How to change a cluster. Both suppliers are called again and again, because secrets and certificates change.
 *
 * @param urls of nodes or load balancers
 * @param authorization value of the header {@code Authorization}; empty for none
 */
public record AdminAccess(ClusterId cluster, List<URI> urls, Supplier<Optional<String>> authorization,
        Supplier<SSLContext> tls) {

    public AdminAccess {
        urls = List.copyOf(urls);
    }
}
