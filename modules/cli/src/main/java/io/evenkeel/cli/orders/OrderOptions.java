package io.evenkeel.cli.orders;

import io.evenkeel.cli.ConfigOption;
import io.evenkeel.cli.KafkaSession;
import io.evenkeel.cli.config.EvenkeelConfig;
import io.evenkeel.core.order.OrderScope;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.order.Subjects;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** What every command that gives or ends an order has: the configuration, the person, and Kafka. */
final class OrderOptions {

    private static final int ID_LENGTH = 8;

    @Mixin
    private ConfigOption config = new ConfigOption();
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;
    @Option(names = "--by", paramLabel = "NAME", defaultValue = "${env:SUDO_USER:-${sys:user.name}}",
            description = "your name; default: your account")
    private String by = "";

    String by() {
        return by;
    }

    boolean isNamed() {
        return spec.commandLine().getParseResult().hasMatchedOption("--by");
    }

    EvenkeelConfig read() {
        return config.read();
    }

    ParameterException refused(String why) {
        return new ParameterException(spec.commandLine(), why);
    }

    Subjects subjects(EvenkeelConfig read, KafkaSession kafka) {
        return new Subjects(read.clusterIds(), read.services().stream().map(EvenkeelConfig.Service::id).toList(),
                new KafkaNodes(kafka));
    }

    /** The result of a check that throws IllegalArgumentException for a wrong argument. */
    String checked(Supplier<String> check) {
        try {
            return check.get();
        } catch (IllegalArgumentException unknown) {
            throw refused(String.valueOf(unknown.getMessage()));
        }
    }

    void print(String line) {
        spec.commandLine().getOut().println(line);
    }

    /**
     * Gives an order that stands beside all others, and returns it as it is in force.
     *
     * @param lasting null for an order that never expires
     */
    StandingOrder give(KafkaSession kafka, StandingOrder.Kind kind, String subject, String reason,
            @Nullable Duration lasting) throws InterruptedException {
        var now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        String id = kind == StandingOrder.Kind.BRAKE ? "" : UUID.randomUUID().toString().substring(0, ID_LENGTH);
        return kafka.operatorLog()
                .set(new StandingOrder(id, kind, subject, by, reason, now,
                        lasting == null ? Instant.MAX : now.plus(lasting)));
    }

    /** Prints what the order stops, what it does not stop, and how to end it. */
    void printScope(EvenkeelConfig read, StandingOrder order) {
        var scope = OrderScope.of(order, read.clusterIds(), read.policies().decision().services());
        printAll("Stopped", scope.stopped());
        printAll("Not stopped", scope.possible());
        print("To end it: " + order.releaseCommand());
    }

    private void printAll(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            print(title + ": " + String.join(", ", lines));
        }
    }
}
