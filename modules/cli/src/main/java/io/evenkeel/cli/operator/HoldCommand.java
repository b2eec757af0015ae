package io.evenkeel.cli.operator;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.admin.status.OverrideRow;
import io.evenkeel.cli.OutputOption;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.operator.DurationLimits;
import io.evenkeel.server.config.EvenkeelConfig;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "hold", header = "Stop all actions, or those on a cluster, service or node",
        description = """
                Probing and alerting continue. A hold of a service stops its traffic from moving, but its searches still \
                fall back. To stop that too, hold the passive cluster. Under a hold of a service or of one of its clusters, \
                Evenkeel does not fence a primary that returns after a failover. The hold ends when it expires, or when you run \
                'evenkeel release'. A hold of '*' does not expire unless you add --for, and --force cannot bypass it.""",
        footer = """
                evenkeel hold primary --reason "rolling upgrade" --for 2h
                evenkeel hold '*' --reason "terminates healthy nodes"
                evenkeel hold primary/data-1 --reason "new disk" --silence""")
public final class HoldCommand implements Callable<Integer> {

    private static final Duration USUAL = Duration.ofHours(4);

    @Mixin
    private OperatorOptions options = new OperatorOptions();

    @Mixin
    private ReasonOption reason = new ReasonOption();

    @Mixin
    private OutputOption output = new OutputOption();

    @Parameters(paramLabel = "SUBJECT", description = "cluster id, service name, CLUSTER/NODE, or * for everything")
    private Subject subject;

    @Option(names = "--for", paramLabel = "DURATION", converter = Lasting.class,
            description = "how long the hold lasts, 1s to 30d, or forever; default: 4h, and forever for *")
    private @Nullable Duration lasting;

    @Option(names = "--silence", description = "also silence alerts about failing nodes, for planned maintenance")
    private boolean silence;

    @Override
    public Integer call() throws InterruptedException, JsonProcessingException {
        var duration = options.has("--for") || isEverything() ? lasting : USUAL;
        var read = options.read();
        try (var session = options.openSession(read)) {
            var hold = session.operatorActions().hold(subject, duration, silence, options.attribution(reason.text()));
            if (output.isJson()) {
                output.printJson(OverrideRow.of(hold));
                return 0;
            }
            options.print((isEverything() ? "everything" : hold.subject()) + " is on hold until "
                    + hold.expiresAt().map(Object::toString).orElse("a person releases it") + "."
                    + (silence ? silenced(read) : ""));
            options.printScope(read, hold);
        }
        return 0;
    }

    private String silenced(EvenkeelConfig read) {
        return read.services().stream().anyMatch(service -> Subject.of(service.id()).equals(subject))
                ? " No alert is silenced, because a service has no nodes. To silence them, hold its cluster."
                : " Alerts about failing nodes are not sent.";
    }

    private boolean isEverything() {
        return subject.equals(Subject.everything());
    }

    /** Parses the value of {@code --for}, and returns null for {@code forever}. */
    static final class Lasting implements ITypeConverter<@Nullable Duration> {

        @Override
        public @Nullable Duration convert(String text) {
            return text.equals(DurationLimits.FOREVER) ? null : new OverrideDuration().convert(text);
        }
    }
}
