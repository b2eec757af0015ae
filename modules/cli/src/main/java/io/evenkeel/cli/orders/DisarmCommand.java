package io.evenkeel.cli.orders;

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
    private String reason = "no reason given";

    @Override
    public Integer call() throws InterruptedException {
        var read = options.read();
        try (var session = options.openSession(read)) {
            var order = session.orders().disarm(disarmed.subject(), disarmed.action(), options.attribution(reason));
            options.print(order.subject() + " is disarmed until somebody arms it again.");
            options.printScope(read, order);
        }
        return 0;
    }
}
