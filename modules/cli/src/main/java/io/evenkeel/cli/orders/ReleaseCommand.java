package io.evenkeel.cli.orders;

import io.evenkeel.admin.ActiveOrders;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.order.StandingOrder.Kind;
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
            if (maintenance) {
                return Kind.MAINTENANCE;
            }
            if (silence) {
                return Kind.SILENCE;
            }
            if (disarm) {
                return Kind.DISARM;
            }
            return brake ? Kind.BRAKE : Kind.HOLD;
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        var kind = what.kind();
        check(kind);
        try (var session = options.openSession(options.read())) {
            if (kind == Kind.BRAKE) {
                session.orders().releaseBrake(options.author(reason));
                options.print("brake is released");
            } else {
                var released = session.orders().release(kind, subject, options.by(), id);
                options.print(ActiveOrders.name(kind, subject) + " is released" + left(released.remaining()));
            }
        }
        return 0;
    }

    private static String left(List<StandingOrder> others) {
        return others.isEmpty()
                ? ""
                : ", but orders of other operators are still in force. To end them:"
                        + ActiveOrders.releaseCommands(others);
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
}
