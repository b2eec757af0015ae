package io.evenkeel.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which cluster is active. Background threads poll DNS and check the fallback alias of each cluster. The
 * {@link Routing} makes the decision, and calls read it as an immutable {@link Roles} snapshot. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The periodic tasks end with their executor.
final class ActiveCluster implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveCluster.class);
    private static final long DNS_MILLIS = 500;
    private static final long ALIAS_CHECK_MILLIS = 1000;

    /**
     * A snapshot of which cluster has which role.
     *
     * @param active the active cluster; null until DNS has identified it
     * @param other the passive cluster; null until then, and always null for a client that has no clusters configured
     * @param switches how many times the active cluster has changed
     */
    record Roles(@Nullable ClusterConnection active, @Nullable ClusterConnection other, int switches) {}

    private final Settings settings;
    private final InstantSource clock;
    private final ClientMeters meters;
    private final List<ClusterConnection> sides;
    private final Routing routing;
    private final DnsAge dnsAge;
    private final Set<String> failingHosts = ConcurrentHashMap.newKeySet();
    /**
     * Runs the DNS lookups and the checks of the fallback aliases. It has one thread for each of the three DNS names
     * (the service and both clusters) and one for the checks, so a hanging lookup delays nothing else.
     */
    private final ScheduledExecutorService watcher =
            new ScheduledThreadPoolExecutor(4, new DaemonThreads("dns"), new ThreadPoolExecutor.DiscardPolicy());
    private volatile Roles roles = new Roles(null, null, 0);
    private volatile @Nullable String problem;
    private Instant switchedAt;

    ActiveCluster(Settings settings, InstantSource clock, ClientMeters meters) {
        this.settings = settings;
        this.clock = clock;
        this.meters = meters;
        var shared = settings.shared();
        if (settings.clusters().isEmpty()) {
            sides = List.of(new ClusterConnection(shared, settings, clock, () -> false));
            routing = new NameRouting(shared.name(), settings.staleDnsWindow());
        } else {
            sides = settings.clusters()
                    .stream()
                    .map(own -> new ClusterConnection(own.withDefaults(shared), settings, clock,
                            () -> isOtherReadable(own)))
                    .toList();
            var hosts = settings.clusters().stream().collect(Collectors.toMap(Cluster::name, Cluster::host));
            routing = new ClusterRouting(shared.host(), hosts, settings.staleDnsWindow());
        }
        switchedAt = clock.instant();
        dnsAge = new DnsAge(switchedAt);
    }

    private boolean isOtherReadable(Cluster own) {
        return sides.stream().anyMatch(side -> !side.cluster().name().equals(own.name()) && side.isReadable());
    }

    /** Starts the background tasks, and blocks until the first call can be routed and can fall back. */
    void start() {
        var hosts = Stream.concat(settings.clusters().stream(), Stream.of(settings.shared()))
                .map(Cluster::host)
                .distinct()
                .toList();
        hosts.stream()
                .map(host -> CompletableFuture.runAsync(() -> lookUp(host), watcher))
                .toList()
                .forEach(CompletableFuture::join);
        update();
        hosts.forEach(host -> watcher.scheduleWithFixedDelay(() -> lookUp(host), DNS_MILLIS, DNS_MILLIS,
                TimeUnit.MILLISECONDS));
        String service = settings.service();
        if (service != null) {
            watcher.scheduleWithFixedDelay(() -> sides.forEach(side -> checkFallbackAlias(side, service)), 0,
                    ALIAS_CHECK_MILLIS, TimeUnit.MILLISECONDS);
            var other = roles.other();
            if (other != null) {
                checkFallbackAlias(other, service).join();
            }
        }
    }

    private CompletableFuture<?> checkFallbackAlias(ClusterConnection side, String service) {
        return side.checkFallbackAlias(service,
                () -> sides.stream().noneMatch(other -> !other.equals(side) && other.isUpFor(RequestKind.SEARCH)));
    }

    Roles roles() {
        return roles;
    }

    boolean mustWaitForDns(Instant now) {
        return dnsAge.mustWait(now);
    }

    boolean isFallbackAvailable() {
        var other = roles.other();
        return other != null && other.isReadable() && other.hasLiveAddress(RequestKind.SEARCH, List.of());
    }

    /** Explains why a call has no address to connect to. */
    String problem() {
        var active = roles.active();
        return active == null && problem != null
                ? "the active cluster is unknown. " + problem
                : "DNS has given no address for " + (active == null ? settings.shared() : active.cluster()).host();
    }

    /**
     * Reevaluates which cluster is active, sends the probes that are due, and closes expired connections. Must be
     * called several times per second.
     */
    void supervise(Instant now) {
        dnsAge.mustWait(now);
        update();
        sides.forEach(side -> side.supervise(now));
    }

    private void lookUp(String host) {
        var startedAt = clock.instant();
        try {
            onAddresses(host, resolve(host));
            failingHosts.remove(host);
        } catch (IOException | RuntimeException e) {
            if (failingHosts.add(host) && !watcher.isShutdown()) {
                LOG.atWarn()
                        .addKeyValue("host", host)
                        .addKeyValue("error", e.toString())
                        .log("failed to resolve, keeping the last addresses");
            }
        }
        if (host.equals(settings.shared().host())) {
            dnsAge.onLookup(startedAt);
        }
    }

    private Set<InetAddress> resolve(String host) throws IOException {
        boolean isAddress = org.xbill.DNS.Address.isDottedQuad(host) || host.contains(":");
        var addresses = isAddress ? Set.of(InetAddress.getByName(host)) : settings.resolver().resolve(host);
        if (addresses.isEmpty()) {
            throw new UnknownHostException(host + " has no address");
        }
        return Set.copyOf(addresses);
    }

    private synchronized void onAddresses(String host, Set<InetAddress> addresses) {
        routing.onAddresses(host, addresses, clock.instant());
        // Apply the DNS response now, because calls may be waiting for it. Skip this at startup, when the lookups of
        // the other DNS names may still be pending.
        if (roles.active() != null) {
            update();
        }
    }

    private synchronized void update() {
        var old = roles.active();
        boolean isSwitch = routing.update(old != null && old.hasOnlyFailedSince(switchedAt), clock.instant());
        sides.forEach(side -> side.useAddresses(routing.addressesOf(side.cluster().name())));
        if (routing.problem() != null && !Objects.equals(routing.problem(), problem)) {
            LOG.atWarn().addKeyValue("reason", routing.problem()).log("dns does not show the active cluster");
        }
        problem = routing.problem();
        var active = sideOf(routing.active());
        if (active == null || (old != null && !isSwitch)) {
            return;
        }
        var other = sides.stream().filter(side -> !side.equals(active)).findAny().orElse(null);
        roles = new Roles(active, other, roles.switches() + (isSwitch ? 1 : 0));
        if (old != null) {
            onSwitch(old, active);
        }
    }

    private void onSwitch(ClusterConnection old, ClusterConnection active) {
        switchedAt = clock.instant();
        meters.countSwitch();
        old.pool().closeIdle();
        // Probe now, to detect early whether a stale DNS response has caused a switch to a dead cluster.
        active.suspectAll();
        LOG.atInfo()
                .addKeyValue("cluster", active.cluster())
                .addKeyValue("addresses", routing.addressesOf(active.cluster().name()))
                .log("switched");
    }

    private @Nullable ClusterConnection sideOf(@Nullable String cluster) {
        return sides.stream().filter(side -> side.cluster().name().equals(cluster)).findAny().orElse(null);
    }

    @Override
    public void close() {
        watcher.shutdownNow();
        sides.forEach(ClusterConnection::close);
    }
}
