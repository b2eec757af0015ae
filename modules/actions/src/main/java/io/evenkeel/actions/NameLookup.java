package io.evenkeel.actions;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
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
 * Resolves DNS names without a cache. The hosts file is ignored, because an entry there says nothing about where
 * clients on other hosts connect.
 *
 * @param resolver the {@code host:port} of a name server; null for the name servers of this host
 */
public record NameLookup(@Nullable String resolver) {

    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    /** Shared, because it remembers which name servers have failed, and queries those last. */
    private static final Resolver OF_HOST = inTurn(new ExtendedResolver());

    /**
     * Returns the addresses of a name. For an IP address, returns that address in the notation of a DNS response.
     *
     * @throws IOException if the name has no address, or if the query for its IPv4 addresses fails or takes over 4 s
     */
    public Set<String> addresses(String nameOrAddress) throws IOException {
        if (nameOrAddress.matches("[0-9.]+|.*:.*")) {
            return Set.of(normalize(nameOrAddress));
        }
        var server = server();
        var found = new TreeSet<String>();
        String problem = "no address";
        for (int type : new int[]{Type.A, Type.AAAA}) {
            var lookup = new Lookup(Name.fromString(nameOrAddress, Name.root), type);
            lookup.setResolver(server);
            lookup.setCache(null);
            lookup.setHostsFileParser(null);
            var records = lookup.run();
            // Some name servers fail every query for IPv6, so only the query for IPv4 must succeed.
            if (type == Type.A
                    && (lookup.getResult() == Lookup.TRY_AGAIN || lookup.getResult() == Lookup.UNRECOVERABLE)) {
                throw new IOException(nameOrAddress + ": " + lookup.getErrorString());
            }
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

    private static String normalize(String address) throws UnknownHostException {
        try {
            return InetAddress.ofLiteral(address).getHostAddress();
        } catch (IllegalArgumentException _) {
            throw new UnknownHostException(address + ": neither a DNS name nor an IP address");
        }
    }

    /** Divides the timeout among the name servers. Otherwise the first one would use all of it while it is down. */
    static Resolver inTurn(ExtendedResolver servers) {
        servers.setTimeout(TIMEOUT);
        for (var server : servers.getResolvers()) {
            server.setTimeout(TIMEOUT.dividedBy(servers.getResolvers().length));
        }
        return servers;
    }

    private Resolver server() throws IOException {
        if (resolver == null) {
            return OF_HOST;
        }
        int colon = resolver.lastIndexOf(':');
        var server = new SimpleResolver(new InetSocketAddress(InetAddress.getByName(resolver.substring(0, colon)),
                Integer.parseInt(resolver.substring(colon + 1))));
        server.setTimeout(TIMEOUT);
        return server;
    }
}
