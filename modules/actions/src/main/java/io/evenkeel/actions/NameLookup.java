package io.evenkeel.actions;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.ExtendedResolver;
import org.xbill.DNS.Lookup;
import org.xbill.DNS.Name;
import org.xbill.DNS.Resolver;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/**
 * Resolves DNS names without a cache.
 *
 * @param resolver the {@code host:port} of a name server; null for the name servers of this host
 */
public record NameLookup(@Nullable String resolver) {

    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    /**
     * Returns the addresses of a name. An IP address is returned unchanged.
     *
     * @throws IOException if the name has no address, or if the resolver does not respond within 4 s
     */
    public Set<String> addresses(String nameOrAddress) throws IOException {
        if (nameOrAddress.matches("[0-9.]+|.*:.*")) {
            return Set.of(nameOrAddress);
        }
        var server = server();
        server.setTimeout(TIMEOUT);
        var found = new TreeSet<String>();
        String problem = "no address";
        for (int type : new int[]{Type.A, Type.AAAA}) {
            var lookup = new Lookup(Name.fromString(nameOrAddress, Name.root), type);
            lookup.setResolver(server);
            lookup.setCache(null);
            var records = lookup.run();
            if (records == null) {
                problem = lookup.getErrorString();
            } else {
                for (var record : records) {
                    found.add(record.rdataToString());
                }
            }
        }
        if (found.isEmpty()) {
            throw new IOException(nameOrAddress + ": " + problem);
        }
        return found;
    }

    private Resolver server() throws IOException {
        if (resolver == null) {
            return new ExtendedResolver();
        }
        int colon = resolver.lastIndexOf(':');
        return new SimpleResolver(
                new InetSocketAddress(resolver.substring(0, colon), Integer.parseInt(resolver.substring(colon + 1))));
    }
}
