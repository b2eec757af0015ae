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
 * @param batchSize the most documents whose content one request may read from this cluster
 */
public record ClusterAccess(List<URI> urls, Login login, Supplier<SSLContext> tls, int batchSize) {

    public static final int DEFAULT_BATCH_SIZE = 2_000;
    public static final int MAX_BATCH_SIZE = 5_000;

    public ClusterAccess {
        urls = urls.stream().map(url -> URI.create(url.toString().replaceFirst("/+$", ""))).toList();
    }

    public ClusterAccess(List<URI> urls, Login login, Supplier<SSLContext> tls) {
        this(urls, login, tls, DEFAULT_BATCH_SIZE);
    }

    public ClusterAccess withBatchSize(int documents) {
        return new ClusterAccess(urls, login, tls, documents);
    }
}
