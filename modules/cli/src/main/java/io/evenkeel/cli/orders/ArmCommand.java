package io.evenkeel.cli.orders;

import io.evenkeel.admin.ActiveOrders;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.server.doctor.Finding;
import io.evenkeel.server.doctor.KafkaAuthentication;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "arm", header = "End the dry run: allow actions on a cluster or a service", description = """
        In a dry run, decisions are recorded and no action is taken. 'evenkeel why INCIDENT' shows what would have \
        been done. Arming a subject also ends what 'disarm' has ordered for the same subject.""", footer = """
        evenkeel arm primary replace --reason "two weeks of dry run were right"
        evenkeel arm search failover --reason "drill" --for 2h""")
public final class ArmCommand implements Callable<Integer> {

    @Mixin
    private OrderOptions options = new OrderOptions();
    @Mixin
    private ReasonOption reason = new ReasonOption();
    @Mixin
    private ArmedSubject armed = new ArmedSubject();
    @Option(names = "--for", paramLabel = "DURATION", converter = OrderDuration.class,
            description = "when it expires, 1s to 30d; default: never")
    private @Nullable Duration lasting;

    @Override
    public Integer call() throws InterruptedException {
        var config = options.read();
        var authentication = KafkaAuthentication.check(config);
        if (authentication.level() == Finding.Level.WARNING) {
            options.warn(authentication.text() + ". To fix it, " + authentication.fix() + ".");
        }
        try (var session = options.openSession(config)) {
            if (armed.subject().equals(Subject.everything()) && armed.action() == null && lasting == null
                    && session.orders().confirmOrders(options.attribution(reason.text()))) {
                options.print("Evenkeel is armed, as its policy says. To end it: "
                        + CommandLine.of(new Remedy.Disarm(Subject.everything(), null)));
                return 0;
            }
            var result =
                    session.orders().arm(armed.subject(), armed.action(), lasting, options.attribution(reason.text()));
            var order = result.order();
            options.print(order.subject() + " is armed" + order.expiresAt().map(end -> " until " + end).orElse("")
                    + ". To end it: " + CommandLine.of(Remedy.ending(order)));
            if (!result.stillDisarmed().isEmpty()) {
                options.print("These orders still disarm what they cover. To end them:"
                        + ActiveOrders.releaseCommands(result.stillDisarmed()));
            }
        }
        return 0;
    }
}
