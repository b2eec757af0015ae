package io.evenkeel.cli.orders;

import io.evenkeel.admin.Author;
import io.evenkeel.admin.Orders;
import io.evenkeel.core.order.StandingOrder;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** An order that stops actions for a while: a hold or a maintenance. */
final class StopOrder {

    @Mixin
    private OrderOptions options = new OrderOptions();
    @Mixin
    private ReasonOption reason = new ReasonOption();
    @Parameters(paramLabel = "SUBJECT", description = "cluster id, service name, CLUSTER/NODE, or * for everything")
    private String subject = "";
    @Option(names = "--for", paramLabel = "DURATION", defaultValue = "4h", converter = OrderDuration.class,
            description = "when it expires, 1s to 30d; default: ${DEFAULT-VALUE}")
    private Duration lasting = Duration.ZERO;

    @FunctionalInterface
    interface Stop {
        StandingOrder give(Orders orders, String subject, Duration lasting, Author author) throws InterruptedException;
    }

    /** @param state of the subject from now on, for the message */
    int give(Stop stop, String state) throws InterruptedException {
        var read = options.read();
        try (var session = options.openSession(read)) {
            var order = stop.give(session.orders(), subject, lasting, options.author(reason.text()));
            options.print(order.subject() + " is " + state + " until " + order.expiresAt() + ".");
            options.printScope(read, order);
        }
        return 0;
    }
}
