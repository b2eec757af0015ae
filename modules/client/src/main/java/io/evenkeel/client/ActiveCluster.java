package io.evenkeel.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a pool of connections to the active cluster, and replaces it at a switch. Calls never wait for DNS. */
final class ActiveCluster implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveCluster.class);
    private static final long INTERVAL_MILLIS = 500;

    private final ConnectionPool.Settings settings;
    private final Routing routing;
    private final NameResolver resolver;
    private final ClientMeters meters;
    private final @Nullable ServiceStateReader states;
    private final ScheduledExecutorService watcher =
            new ScheduledThreadPoolExecutor(1, new DaemonThreads("dns"), new ThreadPoolExecutor.DiscardPolicy());
    private final List<ConnectionPool> retired = new ArrayList<>();
    private volatile ConnectionPool pool;
    private @Nullable String resolvedHost;
    private boolean isDnsFailing;

    ActiveCluster(ConnectionPool.Settings settings, Routing routing, NameResolver resolver, ClientMeters meters,
            @Nullable KafkaService kafka) {
        this.settings = settings;
        this.routing = routing;
        this.resolver = resolver;
        this.meters = meters;
        this.states = kafka == null ? null : new ServiceStateReader(kafka, this::onState);
        this.pool = new ConnectionPool(settings, Set.of());
    }

    void start() {
        // DNS comes first. If Kafka then names the other cluster, this answer is known to be stale.
        refresh();
        if (states != null) {
            states.start();
            refresh();
        }
        var unused =
                watcher.scheduleWithFixedDelay(this::refresh, INTERVAL_MILLIS, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    ConnectionPool pool() {
        return pool;
    }

    private void onState(ServiceState state) {
        if (!routing.hasHostOf(state.active())) {
            LOG.atWarn()
                    .addKeyValue("cluster", state.active())
                    .log("following dns: add the host of this cluster to follow()");
        }
        routing.onState(state, Instant.now());
        watcher.execute(this::refresh);
    }

    private synchronized void refresh() {
        if (watcher.isShutdown()) {
            return;
        }
        retired.removeIf(ConnectionPool::closeIfDrained);
        String host = routing.hostToResolve(Instant.now());
        if (!host.equals(resolvedHost)) {
            LOG.atInfo().addKeyValue("service", settings.url()).addKeyValue("host", host).log("following host");
            resolvedHost = host;
        }
        try {
            follow(host, Set.copyOf(resolver.resolve(host)));
            isDnsFailing = false;
        } catch (IOException | RuntimeException e) {
            if (!isDnsFailing && !watcher.isShutdown()) {
                LOG.atWarn()
                        .addKeyValue("host", host)
                        .addKeyValue("error", e.toString())
                        .log("failed to resolve, keeping the last addresses");
            }
            isDnsFailing = true;
        }
    }

    private void follow(String host, Set<InetAddress> addresses) throws UnknownHostException {
        if (addresses.isEmpty()) {
            throw new UnknownHostException(host + " has no address");
        }
        switch (routing.onAddresses(host, addresses, Instant.now())) {
            case SAME_CLUSTER -> pool.connectTo(addresses);
            case STALE -> LOG.atDebug().addKeyValue("addresses", addresses).log("ignored a stale dns answer");
            case OTHER_CLUSTER -> {
                var old = pool;
                pool = new ConnectionPool(settings, addresses);
                meters.countSwitch();
                old.retire();
                retired.add(old);
                LOG.atInfo().addKeyValue("service", settings.url()).addKeyValue("addresses", addresses).log("switched");
            }
        }
    }

    @Override
    public void close() {
        watcher.shutdownNow();
        if (states != null) {
            states.close();
        }
        synchronized (this) {
            retired.forEach(ConnectionPool::close);
            pool.close();
        }
    }
}
