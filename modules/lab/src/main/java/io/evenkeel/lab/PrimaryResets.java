package io.evenkeel.lab;

import io.evenkeel.server.reset.ConnectionResetter;
import io.evenkeel.server.reset.ResetSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/** Does what {@code evenkeel reset-connections} does on each node of the primary, in a thread of the lab. */
public final class PrimaryResets implements AutoCloseable {

    private final Thread thread;

    /**
     * Returns when it has resolved the service's DNS name once.
     *
     * @param resolver the name server, as {@code host:port}
     * @throws IOException if this process cannot reset connections, for example without root
     */
    public PrimaryResets(Lab lab, String resolver, Duration ttl) throws IOException, InterruptedException {
        var nodes = lab.primaryNodes()
                .stream()
                .map(node -> new InetSocketAddress(node.spec().host(), node.spec().httpPort()))
                .toList();
        var resetter = ConnectionResetter.tested(new ResetSettings(nodes, List.of(LabPlan.DNS_NAME),
                List.of(LabPlan.balancerHost()), List.of(LabPlan.standbyHost()), ttl, resolver));
        var _ = resetter.poll();
        thread = Thread.ofPlatform().daemon().name("reset-connections").start(() -> poll(resetter));
    }

    private static void poll(ConnectionResetter resetter) {
        try {
            while (true) {
                Thread.sleep(resetter.poll());
            }
        } catch (InterruptedException _) {
            // It was closed.
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
