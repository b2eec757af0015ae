package io.evenkeel.elasticsearch.client;

import io.evenkeel.elasticsearch.login.Login;
import java.net.URI;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The addresses, credentials and trusted certificates of a cluster.
 *
 * @param urls nodes or load balancers, used in turn
 * @param login may sign only if there is one URL
 * @param tls returns the same object until the certificates change
 */
public record ClusterAccess(List<URI> urls, Login login, Supplier<SSLContext> tls) {

    public ClusterAccess {
        urls = urls.stream().map(url -> URI.create(url.toString().replaceFirst("/+$", ""))).toList();
    }
}
