package io.evenkeel.client;

import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the client's own health probes and fallback alias checks to one cluster. They have their own connections and
 * thread, so that they never wait behind the application's calls.
 */
@SuppressWarnings("FutureReturnValueIgnored") // An outcome never completes exceptionally.
final class Probe implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Probe.class);
    /**
     * The maximum number of connections per address. That is enough for one probe and several overlapping checks of the
     * fallback alias.
     */
    private static final int CONNECTIONS = 8;

    private final Cluster cluster;
    private final PreparedRequest canary;
    private final InstantSource clock;
    private final ConnectionPool pool;
    private final BooleanSupplier hasAlternative;

    Probe(Cluster cluster, String index, InstantSource clock, BooleanSupplier hasAlternative) {
        this.hasAlternative = hasAlternative;
        this.cluster = cluster;
        this.canary = PreparedRequest.count(index);
        this.clock = clock;
        this.pool = new ConnectionPool(cluster, Source.SERVICE, CONNECTIONS, 1, Duration.ofSeconds(30));
    }

    void sendIfDue(Address address, Instant now) {
        var health = address.health();
        health.startProbe(now).ifPresent(timeout -> send(address, canary, timeout).thenAccept(outcome -> {
            var before = health.state();
            health.onProbe(judge(outcome, address), now, clock.instant());
            if (health.state() != before) {
                (address.isDown() ? LOG.atWarn() : LOG.atInfo()).addKeyValue("cluster", cluster)
                        .addKeyValue("address", address.ip().getHostAddress())
                        .addKeyValue("state", health.state())
                        .log("address changed state");
            }
        }));
    }

    /**
     * Classifies the outcome of a probe. While searches can fall back to the service's other cluster, an address
     * recovers only with a complete response. Otherwise any response is enough. A client thus still uses all addresses
     * if the canary index (the index that it probes) is missing, or if it lacks the privilege to read that index.
     */
    private Contact judge(Outcome outcome, Address address) {
        if (!(outcome instanceof BufferedResponse answer) || !hasAlternative.getAsBoolean()) {
            return outcome.contact();
        }
        var verdict = ResponseVerdict.of(answer.statusCode(), answer.content(), false);
        return verdict == ResponseVerdict.COMPLETE || (verdict == ResponseVerdict.REFUSED && address.isUp())
                ? Contact.ANSWERED
                : Contact.UNAVAILABLE;
    }

    CompletableFuture<Outcome> send(Address address, PreparedRequest request, Duration timeout) {
        var sentAt = clock.instant();
        var exchange = new AddressExchange(() -> true);
        pool.send(address.ip(), request, exchange);
        CompletableFuture.delayedExecutor(timeout.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
                .execute(() -> exchange.fail(new SocketTimeoutException("no response within " + timeout)));
        return exchange.outcome().thenApply(outcome -> {
            if (outcome.contact() == Contact.ANSWERED) {
                address.health().onRoundTrip(Duration.between(sentAt, clock.instant()));
            }
            return outcome;
        });
    }

    @Override
    public void close() {
        pool.close();
    }
}
