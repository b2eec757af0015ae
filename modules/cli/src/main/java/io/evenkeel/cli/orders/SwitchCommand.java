package io.evenkeel.cli.orders;

import io.evenkeel.admin.Orders;
import io.evenkeel.server.run.Rehearsals;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "switch", header = "Move the traffic of a service, to its standby or back",
        description = """
                Checks the gates, and shows each step until a search through the name of the service works on the new side. \
                For direct indices, it first blocks writes on the old side, and waits until the new side has them all. The exit \
                code is 1 if the switch was refused or given up.""",
        footer = """
                evenkeel switch search --to standby --reason "maintenance"
                evenkeel switch search --unblock --reason "clients have moved"
                evenkeel switch search --to primary --reason "repaired" --dry-run
                evenkeel switch search --to standby --reason "Kafka is down" --direct""")
public final class SwitchCommand implements Callable<Integer> {
    private static final Duration CATCH_UP_WITHIN = Duration.ofMinutes(2);
    private static final Duration NAME_MOVES_WITHIN = Duration.ofMinutes(15);

    @Mixin
    private OrderOptions options = new OrderOptions();

    @Mixin
    private ReasonOption reason = new ReasonOption();

    @Mixin
    private OperationRun operation = new OperationRun();

    @Parameters(paramLabel = "SERVICE", description = "name of the service")
    private String service = "";

    @Option(names = "--to", paramLabel = "CLUSTER", description = "primary, standby, or the id of one of them")
    private @Nullable String to;

    @Option(names = "--unblock", description = "instead, remove the write block that a switch has left")
    private boolean unblock;

    @Option(names = "--force", paramLabel = "GATE", split = ",",
            description = "override this gate once; never a hold of *")
    private List<String> forced = new ArrayList<>();

    @Option(names = "--within", paramLabel = "DURATION", converter = OrderDuration.class,
            description = "how long the new side may take to catch up; default: 2m. With --direct: how long the name may take to move; default: 15m")
    private @Nullable Duration within;

    @Option(names = "--direct", description = "call AWS from here, without Kafka and without gates, also in dry run")
    private boolean direct;

    @Option(names = "--yes", description = "with --direct: do not ask first")
    private boolean confirmed;

    @Override
    public Integer call() throws InterruptedException, IOException {
        if (unblock != (to == null)) {
            throw options.refused("give either --to CLUSTER or --unblock");
        }
        var author = options.attribution(reason.text());
        if (direct) {
            return switchDirectly();
        }
        try (var session = options.openSession(options.read())) {
            var orders = session.orders();
            return operation.run(session,
                    to == null
                            ? orders.draftUnblock(service, author)
                            : orders.draftSwitch(service, to, forced,
                                    Objects.requireNonNullElse(within, CATCH_UP_WITHIN), author));
        }
    }

    private int switchDirectly() throws InterruptedException, IOException {
        if (to == null || !forced.isEmpty()) {
            throw options.refused("--direct only changes DNS. It takes neither --unblock nor --force");
        }
        var read = options.read();
        var configured = read.services()
                .stream()
                .filter(it -> it.id().value().equals(service))
                .findFirst()
                .orElseThrow(() -> options.refused("there is no service '" + service
                        + "' in the configuration. There are: "
                        + read.services().stream().map(it -> it.id().value()).collect(Collectors.joining(", "))));
        var side = Orders.resolveSide(configured.policy(), to);
        try (var rehearsals = new Rehearsals(read)) {
            return operation.runDirect(rehearsals.of(configured), side, confirmed,
                    Objects.requireNonNullElse(within, NAME_MOVES_WITHIN));
        }
    }
}
