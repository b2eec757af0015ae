package io.evenkeel.probe.http;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The URLs that get the login of a cluster: those in the configuration, and those of the nodes that the cluster has
 * named to this process. Only a server that already gets the login can name a node, so no record of a topic adds a URL.
 * URLs are compared as a whole, because a proxy may route by the path. For many threads.
 */
public final class LoginScope {

    private final Set<String> configured;
    /** URLs by node id. */
    private final Map<String, String> nodes = new HashMap<>();
    private volatile Set<String> named = Set.of();

    LoginScope(Collection<?> configured) {
        this.configured = normalized(configured);
    }

    boolean contains(String url) {
        String key = normalized(url);
        return configured.contains(key) || named.contains(key);
    }

    /**
     * Adds nodes, or changes their URLs.
     *
     * @param urls by node id, from the response of a URL in this scope
     */
    public synchronized void add(Map<String, String> urls) {
        nodes.putAll(urls);
        named = normalized(nodes.values());
    }

    /** Forgets the nodes that have left the cluster, because their addresses may get new owners. */
    public synchronized void retain(Set<String> nodeIds) {
        nodes.keySet().retainAll(nodeIds);
        named = normalized(nodes.values());
    }

    private static Set<String> normalized(Collection<?> urls) {
        return urls.stream().map(url -> normalized(url.toString())).collect(Collectors.toUnmodifiableSet());
    }

    private static String normalized(String url) {
        return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
    }
}
