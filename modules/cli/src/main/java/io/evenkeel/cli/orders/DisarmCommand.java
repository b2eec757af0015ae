package io.evenkeel.cli.orders;

import io.evenkeel.cli.KafkaSession;
import io.evenkeel.core.order.StandingOrder.Kind;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "disarm", header = "Return to the dry run: no actions on a cluster or a service", description = """
        Stays in force until a person arms the same subject again, whatever a configuration file, a policy or another \
        'arm' says.""", footer = """
        evenkeel disarm primary replace
        evenkeel disarm '*' --reason "wrong decisions\"""")
public final class DisarmCommand implements Callable<Integer> {

    @Mixin
    private OrderOptions options = new OrderOptions();
    @Mixin
    private ArmedSubject disarmed = new ArmedSubject();
    @Option(names = "--reason", paramLabel = "TEXT", description = "why you give this order; your colleagues see it")
    private String reason = "";

    @Override
    public Integer call() throws InterruptedException {
        var read = options.read();
        try (var kafka = new KafkaSession(read)) {
            String subject = disarmed.checked(options, read, kafka);
            var order = options.give(kafka, Kind.DISARM, subject, reason, null);
            var orders = StandingOrders.read(kafka);
            orders.end(orders.of(Kind.ARM, subject));
            options.print(subject + " is disarmed until somebody arms it again.");
            options.printScope(read, order);
        }
        return 0;
    }
}
