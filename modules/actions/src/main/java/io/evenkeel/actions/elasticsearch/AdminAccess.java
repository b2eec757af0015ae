package io.evenkeel.actions.elasticsearch;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.login.Login;
import java.net.URI;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * How to change a cluster.
 *
 * @param urls of nodes or load balancers
 * @param tls called again and again, because certificates change
 */
public record AdminAccess(ClusterId cluster, List<URI> urls, Login login, Supplier<SSLContext> tls) {

    public AdminAccess {
        urls = List.copyOf(urls);
    }
}
