package io.evenkeel.client;

import io.evenkeel.client.FallbackAliasState.Alias;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client's state for one cluster: its addresses, its connections and the state of its fallback alias. Thread-safe.
 */
final class ClusterConnection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterConnection.class);
    private static final Duration ALIAS_CHECK_TIMEOUT = Duration.ofSeconds(3);

    private final Cluster cluster;
    private final InstantSource clock;
    private final int maxConnections;
    private final ConnectionPool pool;
    private final Probe probe;
    private final FallbackAliasState fallbackAlias;
    private final AtomicInteger turn = new AtomicInteger();
    private final AtomicBoolean areCredentialsRejected = new AtomicBoolean();
    private final AtomicBoolean hasAliasExpired = new AtomicBoolean();
    private volatile List<Address> addresses = List.of();

    /** @param hasAlternative whether searches may fall back to the other cluster */
    ClusterConnection(Cluster cluster, Settings settings, InstantSource clock, BooleanSupplier hasAlternative) {
        this.cluster = cluster;
        this.clock = clock;
        var source = settings.clusters().isEmpty()
                ? Source.SERVICE
                : new Source(Optional.of(cluster.name()), false, Optional.empty());
        maxConnections = settings.maxConnections();
        pool = new ConnectionPool(cluster, source, maxConnections, Runtime.getRuntime().availableProcessors(),
                settings.deadline().plusSeconds(1));
        probe = new Probe(cluster, settings.probeIndex(), clock, hasAlternative);
        fallbackAlias = new FallbackAliasState(clock.instant());
    }

    Cluster cluster() {
        return cluster;
    }

    ConnectionPool pool() {
        return pool;
    }

    /** Replaces the addresses with those from DNS. An address that is still listed keeps its health state. */
    void useAddresses(Set<InetAddress> latest) {
        var known = addresses;
        if (known.size() != latest.size() || !known.stream().allMatch(address -> latest.contains(address.ip()))) {
            addresses = latest.stream()
                    .map(ip -> known.stream()
                            .filter(address -> address.ip().equals(ip))
                            .findAny()
                            .orElseGet(() -> new Address(ip, new AddressHealth(clock.instant()),
                                    new ConnectionQueue(maxConnections, clock))))
                    .toList();
        }
    }

    /**
     * Returns the healthiest address, preferring one that has not been tried. Equally ranked addresses are used
     * round-robin. Null if the cluster has no address.
     */
    @Nullable
    Address choose(RequestKind kind, Collection<Address> tried) {
        var all = addresses;
        int start = turn.getAndIncrement();
        Address best = null;
        for (int i = 0; i < all.size(); i++) {
            var address = all.get(Math.floorMod(start + i, all.size()));
            if (best == null || rank(address, kind, tried) < rank(best, kind, tried)) {
                best = address;
            }
        }
        return best;
    }

    private static int rank(Address address, RequestKind kind, Collection<Address> tried) {
        return (address.isDownFor(kind) ? 8 : 0) + (tried.contains(address) ? 4 : 0) + (address.isUpFor(kind) ? 0 : 2)
                + (address.isUp() ? 0 : 1);
    }

    boolean isUpFor(RequestKind kind) {
        return addresses.stream().anyMatch(address -> address.isUpFor(kind));
    }

    /** Returns whether there is an address that is not down and has not been tried. */
    boolean hasLiveAddress(RequestKind kind, Collection<Address> tried) {
        return addresses.stream().anyMatch(address -> !address.isDownFor(kind) && !tried.contains(address));
    }

    boolean isSilentFor(Duration time, Instant now) {
        return addresses.stream().allMatch(address -> address.health().isSilentFor(time, now));
    }

    boolean hasOnlyFailedSince(Instant since) {
        return addresses.stream().allMatch(address -> address.health().hasOnlyFailedSince(since));
    }

    void suspectAll() {
        addresses.forEach(address -> address.health().suspect());
    }

    /** Sends the probes that are due, and closes expired connections. Must be called several times per second. */
    void supervise(Instant now) {
        fallbackAlias.onAwake(now);
        addresses.forEach(address -> probe.sendIfDue(address, now));
        pool.closeExpired();
    }

    /**
     * Records that a request is still waiting, and probes its address if due. The address is passed in because DNS may
     * no longer list it.
     */
    void onWaiting(Address address, Instant since, Instant now) {
        address.health().onWaiting(since, now);
        probe.sendIfDue(address, now);
    }

    void onSearchAnswered() {
        fallbackAlias.onContact(clock.instant());
    }

    boolean isFallbackAliasKnown() {
        return fallbackAlias.isKnown(clock.instant());
    }

    boolean isReadable() {
        return fallbackAlias.isReadable(clock.instant());
    }

    /**
     * Checks the fallback alias. It queries every address, so that one hanging address cannot make the alias expire.
     * The future completes with the first response.
     *
     * @param isOtherDown whether searches have left the service's other cluster
     */
    @SuppressWarnings("FutureReturnValueIgnored") // An outcome never completes exceptionally.
    CompletableFuture<?> checkFallbackAlias(String service, BooleanSupplier isOtherDown) {
        var request = PreparedRequest.aliasCheck(service);
        var sentAt = clock.instant();
        fallbackAlias.onAwake(sentAt);
        var checked = new CompletableFuture<Boolean>();
        var isSlow = new AtomicBoolean();
        var checks =
                addresses.stream().map(address -> probe.send(address, request, ALIAS_CHECK_TIMEOUT).thenAccept(end -> {
                    address.health().onCall(end.contact(), false, clock.instant());
                    if (end.isSlow()) {
                        isSlow.set(true);
                    } else if (end instanceof BufferedResponse answer && answer.statusCode() < 500) {
                        onFallbackAliasCheck(address, answer, isOtherDown.getAsBoolean(), sentAt);
                        checked.complete(true);
                    }
                }));
        CompletableFuture.allOf(checks.toArray(CompletableFuture[]::new)).thenRun(() -> {
            if (!checked.isDone()) {
                fallbackAlias.onNoAnswer(isSlow.get(), sentAt, clock.instant());
                checked.complete(false);
            }
        });
        return checked;
    }

    private void onFallbackAliasCheck(Address address, BufferedResponse answer, boolean isOtherDown, Instant sentAt) {
        var alias = answer.asAliasCheck();
        fallbackAlias.onAnswer(alias, isOtherDown, sentAt, clock.instant());
        boolean isLost = alias == Alias.EXPIRED && !isReadable();
        if (!hasAliasExpired.getAndSet(isLost) && isLost) {
            LOG.atWarn()
                    .addKeyValue("cluster", cluster)
                    .log("searches cannot fall back to this cluster: its fallback alias has expired. "
                            + "Check that Evenkeel is running");
        }
        if (answer.hasStatus(401)) {
            address.health().suspect();
        }
        boolean isRefused = answer.hasStatus(401) || answer.hasStatus(403);
        if (isRefused && !areCredentialsRejected.getAndSet(true)) {
            LOG.atWarn()
                    .addKeyValue("cluster", cluster)
                    .addKeyValue("status", answer.statusCode())
                    .log("searches cannot fall back to this cluster: the user needs the read privilege on "
                            + "evenkeel-canary and evenkeel-readable-*");
        }
    }

    @Override
    public void close() {
        probe.close();
        pool.close();
    }
}
