package io.evenkeel.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import org.xbill.DNS.ExtendedResolver;
import org.xbill.DNS.SimpleResolver;

/** Finds the addresses of a host. The client calls it twice a second on a background thread, so it must not cache. */
@FunctionalInterface
public interface NameResolver {
    Set<InetAddress> resolve(String host) throws IOException;

    /** Uses the system's hosts file, search path and name servers, but not the JVM's cache. */
    static NameResolver system() {
        return new DnsLookup(new ExtendedResolver());
    }

    /** Uses one name server instead of the system's. */
    static NameResolver server(InetSocketAddress address) {
        return new DnsLookup(new SimpleResolver(address));
    }
}
