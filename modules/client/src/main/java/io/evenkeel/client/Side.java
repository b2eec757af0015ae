package io.evenkeel.client;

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

/** One cluster as the client sees it: its addresses, its connections and its mark. Thread-safe. */
final class Side implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Side.class);
    private static final Duration MARK_TIMEOUT = Duration.ofSeconds(3);

    private final Cluster cluster;
    private final InstantSource clock;
    private final int maxConnections;
    private final ConnectionPool pool;
    private final Probe probe;
    private final Mark mark;
    private final AtomicInteger turn = new AtomicInteger();
    private final AtomicBoolean isLoginRefused = new AtomicBoolean();
    private volatile List<Address> addresses = List.of();

    /** @param hasAlternative whether the other side is readable */
    Side(Cluster cluster, Settings settings, InstantSource clock, BooleanSupplier hasAlternative) {
        this.cluster = cluster;
        this.clock = clock;
        var source = settings.clusters().isEmpty()
                ? Source.SERVICE
                : new Source(Optional.of(cluster.name()), false, Optional.empty());
        maxConnections = settings.maxConnections();
        pool = new ConnectionPool(cluster, source, maxConnections, Runtime.getRuntime().availableProcessors(),
                settings.deadline().plusSeconds(1));
        probe = new Probe(cluster, settings.probeIndex(), clock, hasAlternative);
        mark = new Mark(clock.instant());
    }

    Cluster cluster() {
        return cluster;
    }

    ConnectionPool pool() {
        return pool;
    }

    /** An address that stays keeps its health. */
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

    /** The healthiest address, if possible one that is not among those tried. Equal ones take turns. */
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

    /** Whether an address is neither down nor among those tried. */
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

    /** Runs several times a second. */
    void supervise(Instant now) {
        mark.onAwake(now);
        addresses.forEach(address -> probe.sendIfDue(address, now));
        pool.closeExpired();
    }

    /** The address may have left DNS since the request went to it. */
    void onWaiting(Address address, Instant since, Instant now) {
        address.health().onWaiting(since, now);
        probe.sendIfDue(address, now);
    }

    void onSearchAnswered() {
        mark.onContact(clock.instant());
    }

    boolean isMarkKnown() {
        return mark.isKnown(clock.instant());
    }

    boolean isReadable() {
        return mark.isReadable(clock.instant());
    }

    /** Asks every address, so that one which hangs cannot let the mark expire. Completes at the first answer. */
    @SuppressWarnings("FutureReturnValueIgnored") // An outcome never completes exceptionally.
    CompletableFuture<?> checkMark(String service) {
        var request = PreparedRequest.count("evenkeel-readable-" + service);
        var sentAt = clock.instant();
        mark.onAwake(sentAt);
        var checked = new CompletableFuture<Boolean>();
        var isSlow = new AtomicBoolean();
        var checks = addresses.stream().map(address -> probe.send(address, request, MARK_TIMEOUT).thenAccept(end -> {
            address.health().onCall(end.contact(), false, clock.instant());
            if (end.isSlow()) {
                isSlow.set(true);
            } else if (end instanceof Answer answer && answer.statusCode() < 500) {
                onMark(address, answer, sentAt);
                checked.complete(true);
            }
        }));
        CompletableFuture.allOf(checks.toArray(CompletableFuture[]::new)).thenRun(() -> {
            if (!checked.isDone()) {
                mark.onNoAnswer(isSlow.get(), sentAt, clock.instant());
                checked.complete(false);
            }
        });
        return checked;
    }

    private void onMark(Address address, Answer answer, Instant sentAt) {
        mark.onAnswer(answer.isComplete(), sentAt, clock.instant());
        if (answer.hasStatus(401)) {
            address.health().suspect();
        }
        boolean isRefused = answer.hasStatus(401) || answer.hasStatus(403);
        if (isRefused && !isLoginRefused.getAndSet(true)) {
            LOG.atWarn()
                    .addKeyValue("cluster", cluster)
                    .addKeyValue("status", answer.statusCode())
                    .log("searches cannot fall back to this cluster: it needs a login with read on "
                            + "evenkeel-canary and evenkeel-readable-*");
        }
    }

    @Override
    public void close() {
        probe.close();
        pool.close();
    }
}
