package io.evenkeel.cli.orders;

import io.evenkeel.cli.KafkaSession;
import io.evenkeel.core.order.StandingOrder.Kind;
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

    /** @param state of the subject from now on, for the message */
    int give(Kind kind, String state) throws InterruptedException {
        var read = options.read();
        try (var kafka = new KafkaSession(read)) {
            String known = options.checked(() -> options.subjects(read, kafka).checkWithNodes(subject));
            var order = options.give(kafka, kind, known, reason.text(), lasting);
            options.print(known + " is " + state + " until " + order.expiresAt() + ".");
            options.printScope(read, order);
        }
        return 0;
    }
}
