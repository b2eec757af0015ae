package io.evenkeel.cli.orders;

import io.evenkeel.cli.KafkaSession;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.order.StandingOrder.Kind;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "release", header = "End a hold, a maintenance, a silence, a disarming or the brake", description = """
        Ends your own orders on the subject, and lists those of others with the command that ends each. Releasing a \
        cluster also resumes its evaluation after a RuleError alert.""", footer = """
        evenkeel release primary
        evenkeel release primary/data-1 --maintenance
        evenkeel release primary --id 3f9a1c2b
        evenkeel release --brake --by ann --reason "the image is fixed\"""")
public final class ReleaseCommand implements Callable<Integer> {

    @Mixin
    private OrderOptions options = new OrderOptions();
    @Parameters(arity = "0..1", paramLabel = "SUBJECT",
            description = "as 'evenkeel orders' shows it; needed except with --brake")
    private String subject = "";
    @ArgGroup
    private What what = new What();
    @Option(names = "--id", paramLabel = "ID", description = "end this order, even if another operator gave it")
    private String id = "";
    @Option(names = "--reason", paramLabel = "TEXT", description = "why; needed with --brake, not recorded otherwise")
    private String reason = "";

    /** One of these; none for a hold. */
    static final class What {
        @Option(names = "--maintenance", description = "end a maintenance instead of a hold")
        private boolean maintenance;
        @Option(names = "--silence", description = "end a silence")
        private boolean silence;
        @Option(names = "--disarm",
                description = "end a 'disarm' order, so that the configuration applies again; to arm, use 'evenkeel arm'")
        private boolean disarm;
        @Option(names = "--brake", description = "release the brake; only a person can do this")
        private boolean brake;

        private Kind kind() {
            return maintenance
                    ? Kind.MAINTENANCE
                    : silence ? Kind.SILENCE : disarm ? Kind.DISARM : brake ? Kind.BRAKE : Kind.HOLD;
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        var kind = what.kind();
        check(kind);
        try (var kafka = new KafkaSession(options.read())) {
            if (kind == Kind.BRAKE) {
                releaseBrake(kafka);
            } else {
                release(kafka, kind);
            }
        }
        return 0;
    }

    private void releaseBrake(KafkaSession kafka) throws InterruptedException {
        var orders = StandingOrders.read(kafka);
        if (orders.of(Kind.BRAKE, StandingOrder.EVERYTHING).isEmpty()) {
            throw options.refused(orders.missing(Kind.BRAKE, StandingOrder.EVERYTHING));
        }
        kafka.operatorLog()
                .set(StandingOrder.brakeRelease(options.by(), reason, Instant.now().truncatedTo(ChronoUnit.MILLIS)));
        options.print("brake is released");
    }

    private void release(KafkaSession kafka, Kind kind) throws InterruptedException {
        var orders = StandingOrders.read(kafka);
        var all = orders.of(kind, subject);
        var ended = all.stream()
                .filter(order -> id.isEmpty() ? order.by().equals(options.by()) : order.id().equals(id))
                .toList();
        var others = all.stream().filter(order -> !ended.contains(order)).toList();
        if (!ended.isEmpty()) {
            orders.end(ended);
        } else if (kind == Kind.HOLD && hasRuleError(kafka)) {
            kafka.operatorLog().release(StandingOrder.key(kind, subject));
        } else if (!id.isEmpty() && isUnreadable(kafka, kind)) {
            kafka.operatorLog().release(keyWithId(kind));
        } else {
            throw options.refused(others.isEmpty()
                    ? orders.missing(kind, subject)
                    : "you (" + options.by() + ") have given no " + StandingOrders.named(kind, subject)
                            + ". Others have. To end theirs:" + StandingOrders.listed(others));
        }
        options.print(StandingOrders.named(kind, subject) + " is released" + left(others));
    }

    private static String left(List<StandingOrder> others) {
        return others.isEmpty()
                ? ""
                : ", but orders of other operators are still in force. To end them:" + StandingOrders.listed(others);
    }

    /** An order that only a newer version can read is in force until it is released. */
    private boolean isUnreadable(KafkaSession kafka, Kind kind) {
        return kafka.reader().keys(kafka.topics().standingOrders()).contains(keyWithId(kind));
    }

    private String keyWithId(Kind kind) {
        return new StandingOrder(id, kind, subject, "", "", Instant.EPOCH, Instant.MAX).key();
    }

    private void check(Kind kind) {
        if (kind == Kind.BRAKE && (!options.isNamed() || reason.isBlank())) {
            throw options.refused("--brake needs --by NAME and --reason TEXT");
        }
        if (kind == Kind.BRAKE && !subject.isEmpty() && !subject.equals(StandingOrder.EVERYTHING)) {
            throw options.refused("the brake stops all clusters and can't be released for '" + subject + "' alone");
        }
        if (kind != Kind.BRAKE && subject.isEmpty()) {
            throw options.refused("SUBJECT is missing. 'evenkeel orders' lists what there is");
        }
    }

    /** After a rule error, DECISION takes no action on the cluster until a hold is released, even if there was none. */
    private boolean hasRuleError(KafkaSession kafka) {
        return kafka.reader()
                .current(kafka.topics().alerts(), Alert.class)
                .stream()
                .filter(alert -> alert.status() == Alert.Status.FIRING
                        && alert.label(Labels.NAME).equals(AlertName.RULE_ERROR.label()))
                .anyMatch(alert -> subject.equals(StandingOrder.EVERYTHING)
                        || subject.equals(alert.label(Labels.CLUSTER)));
    }
}
