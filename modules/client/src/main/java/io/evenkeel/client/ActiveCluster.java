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

/** Follows DNS, Kafka and the marks in the background, and knows which side is active. Thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // The periodic tasks end with their executor.
final class ActiveCluster implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveCluster.class);
    private static final long DNS_MILLIS = 500;
    private static final long MARK_MILLIS = 1000;

    /**
     * @param active null until DNS or Kafka has shown it
     * @param other null also for a client without clusters
     * @param switches how often the active cluster has changed
     */
    record Roles(@Nullable Side active, @Nullable Side other, int switches) {}

    private final Settings settings;
    private final InstantSource clock;
    private final ClientMeters meters;
    private final List<Side> sides;
    private final Routing routing;
    private final DnsAge dnsAge;
    private final @Nullable ServiceStateReader states;
    private final Set<String> failingHosts = ConcurrentHashMap.newKeySet();
    /** Has a thread for each of the three names and one for the marks, so that a lookup that hangs delays no other. */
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
        var kafka = settings.kafka();
        if (settings.clusters().isEmpty()) {
            sides = List.of(new Side(shared, settings, clock, () -> false));
            routing = new NameRouting(shared.name(), settings.staleDnsWindow());
            states = null;
        } else {
            sides = settings.clusters()
                    .stream()
                    .map(own -> new Side(own.withDefaults(shared), settings, clock, () -> isOtherReadable(own)))
                    .toList();
            var hosts = settings.clusters().stream().collect(Collectors.toMap(Cluster::name, Cluster::host));
            var byCluster = new ClusterRouting(shared.host(), hosts, settings.staleDnsWindow());
            routing = byCluster;
            states = kafka == null ? null : new ServiceStateReader(kafka, state -> onState(byCluster, state));
        }
        switchedAt = clock.instant();
        dnsAge = new DnsAge(switchedAt);
    }

    private boolean isOtherReadable(Cluster own) {
        return sides.stream().anyMatch(side -> !side.cluster().name().equals(own.name()) && side.isReadable());
    }

    /** Returns when the first call can be routed, and can fall back. */
    void start() {
        var hosts = Stream.concat(settings.clusters().stream(), Stream.of(settings.shared()))
                .map(Cluster::host)
                .distinct()
                .toList();
        hosts.stream()
                .map(host -> CompletableFuture.runAsync(() -> lookUp(host), watcher))
                .toList()
                .forEach(CompletableFuture::join);
        // DNS comes first. If Kafka then names the other cluster, this answer is known to be stale.
        update();
        hosts.forEach(host -> watcher.scheduleWithFixedDelay(() -> lookUp(host), DNS_MILLIS, DNS_MILLIS,
                TimeUnit.MILLISECONDS));
        String service = settings.service();
        if (service != null) {
            watcher.scheduleWithFixedDelay(() -> sides.forEach(side -> side.checkMark(service)), 0, MARK_MILLIS,
                    TimeUnit.MILLISECONDS);
            if (states != null) {
                states.start();
            }
            var other = roles.other();
            if (other != null) {
                other.checkMark(service).join();
            }
        }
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

    /** Why a call has no address to go to. */
    String problem() {
        var active = roles.active();
        return active == null && problem != null
                ? "the active cluster is unknown. " + problem
                : "DNS has given no address for " + (active == null ? settings.shared() : active.cluster()).host();
    }

    /** Runs several times a second. */
    void supervise(Instant now) {
        dnsAge.mustWait(now);
        update();
        sides.forEach(side -> side.supervise(now));
    }

    private synchronized void onState(ClusterRouting byCluster, ServiceState state) {
        if (sideOf(state.active()) == null) {
            LOG.atWarn()
                    .addKeyValue("cluster", state.active())
                    .log("following dns: kafka names a cluster that is not in clusters()");
        }
        byCluster.onState(state, Instant.now());
        update();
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
        routing.onAddresses(host, addresses, Instant.now());
        // Calls that wait for this answer must find it applied. At the start, the other answers may be missing.
        if (roles.active() != null) {
            update();
        }
    }

    private synchronized void update() {
        var old = roles.active();
        // Kafka's records carry the time of the wall clock.
        boolean isSwitch = routing.update(old != null && old.hasOnlyFailedSince(switchedAt), Instant.now());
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

    private void onSwitch(Side old, Side active) {
        switchedAt = clock.instant();
        meters.countSwitch();
        old.pool().closeIdle();
        // Shows early whether the switch has followed a stale answer to a dead cluster.
        active.suspectAll();
        LOG.atInfo()
                .addKeyValue("cluster", active.cluster())
                .addKeyValue("addresses", routing.addressesOf(active.cluster().name()))
                .log("switched");
    }

    private @Nullable Side sideOf(@Nullable String cluster) {
        return sides.stream().filter(side -> side.cluster().name().equals(cluster)).findAny().orElse(null);
    }

    @Override
    public void close() {
        watcher.shutdownNow();
        if (states != null) {
            states.close();
        }
        sides.forEach(Side::close);
    }
}
