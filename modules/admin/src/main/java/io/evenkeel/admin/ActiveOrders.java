package io.evenkeel.admin;

import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.order.StandingOrder.Kind;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The standing orders that have not expired.
 *
 * @param now broker time: the clock of this machine may be wrong
 * @param all sorted by kind and subject
 */
public record ActiveOrders(Instant now, List<StandingOrder> all) {
    public List<StandingOrder> of(Kind kind) {
        return all.stream().filter(order -> order.kind() == kind).toList();
    }

    List<StandingOrder> of(Kind kind, Subject subject) {
        return of(kind).stream().filter(order -> order.subject().equals(subject)).toList();
    }

    /** An error that lists the orders in force, with the command that ends each. */
    OrderRefusedException missing(Kind kind, Subject subject) {
        // To end an arm, a person disarms the subject. That stops failovers, so it is not suggested here.
        var others = all.stream().filter(order -> order.kind() != Kind.ARM).toList();
        return new OrderRefusedException("there is no " + name(kind, subject)
                + (others.isEmpty()
                        ? ", and nothing else to release"
                        : ". To end what is in force:" + releaseCommands(others)));
    }

    /** One line for each order: the command that ends it, and who gave it. */
    public static String releaseCommands(List<StandingOrder> orders) {
        return orders.stream()
                .map(order -> "%n  %s  # %s of %s by %s%s".formatted(CommandLine.of(Remedy.ending(order)),
                        order.kind().label(), order.subject(), order.by(),
                        order.reason().isEmpty() ? "" : ": " + order.reason()))
                .collect(Collectors.joining());
    }

    /** Such as {@code hold of primary}. */
    public static String name(Kind kind, Subject subject) {
        return kind.label() + " of " + subject;
    }
}
