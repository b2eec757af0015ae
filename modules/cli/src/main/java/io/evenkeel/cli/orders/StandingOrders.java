package io.evenkeel.cli.orders;

import io.evenkeel.cli.KafkaSession;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.order.StandingOrder.Kind;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The orders that have not expired.
 *
 * @param now broker time: the clock of this machine may be wrong
 * @param active sorted by kind and subject
 */
record StandingOrders(KafkaSession kafka, Instant now, List<StandingOrder> active) {

    static StandingOrders read(KafkaSession kafka) {
        var now = Stream.of(kafka.topics().healthProgress(), kafka.topics().standingOrders())
                .flatMap(topic -> kafka.reader().newestAppendTime(topic).stream())
                .max(Comparator.naturalOrder())
                .orElseGet(Instant::now);
        return new StandingOrders(kafka, now,
                kafka.reader()
                        .current(kafka.topics().standingOrders(), StandingOrder.class)
                        .stream()
                        .filter(order -> order.activeAt(now))
                        .sorted(Comparator.comparing(StandingOrder::kind).thenComparing(StandingOrder::subject))
                        .toList());
    }

    List<StandingOrder> of(Kind kind, String subject) {
        return active.stream().filter(order -> order.kind() == kind && order.subject().equals(subject)).toList();
    }

    void end(List<StandingOrder> orders) throws InterruptedException {
        for (var order : orders) {
            kafka.operatorLog().release(order.key());
        }
    }

    /** An error that lists the orders in force, with the command that ends each. */
    String missing(Kind kind, String subject) {
        // To end an arm, a person disarms the subject. That stops failovers, so it is not suggested here.
        var others = active.stream().filter(order -> order.kind() != Kind.ARM).toList();
        return "there is no " + named(kind, subject)
                + (others.isEmpty() ? ", and nothing else to release" : ". To end what is in force:" + listed(others));
    }

    /** One line for each order: who gave it, and the command that ends it. */
    static String listed(List<StandingOrder> orders) {
        return orders.stream()
                .map(order -> "%n  %s  # %s of %s by %s%s".formatted(order.releaseCommand(),
                        order.kind().name().toLowerCase(Locale.ROOT), order.subject(), order.by(),
                        order.reason().isEmpty() ? "" : ": " + order.reason()))
                .collect(Collectors.joining());
    }

    static String named(Kind kind, String subject) {
        return kind == Kind.BRAKE ? "brake" : kind.name().toLowerCase(Locale.ROOT) + " of " + subject;
    }
}
