package io.evenkeel.cli.orders;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.cli.AdminSessions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "switch", header = "Move the traffic of a service, to its standby or back", description = """
        Checks the gates, and shows each step until a search through the name of the service works on the new side. \
        With catchUp, it first blocks writes on the old side, and waits until the new side has them all. The exit \
        code is 1 if the switch was refused or given up.""", footer = """
        evenkeel switch search --to standby --reason "maintenance"
        evenkeel switch search --unblock --reason "clients have moved"
        evenkeel switch search --to primary --reason "repaired" --dry-run""")
public final class SwitchCommand implements Callable<Integer> {

    @Mixin
    private OrderOptions options = new OrderOptions();

    @Mixin
    private ReasonOption reason = new ReasonOption();

    @Mixin
    private OperationRun operation = new OperationRun();

    @Parameters(paramLabel = "SERVICE", description = "name of the service")
    private String service = "";

    @Option(names = "--to", paramLabel = "CLUSTER", description = "primary, standby, or the id of one of them")
    private String to = "";

    @Option(names = "--unblock", description = "instead, remove the write block that a switch has left")
    private boolean unblock;

    @Option(names = "--force", paramLabel = "GATE", split = ",",
            description = "override this gate once; never the brake")
    private List<String> forced = new ArrayList<>();

    @Option(names = "--within", paramLabel = "DURATION", defaultValue = "2m", converter = OrderDuration.class,
            description = "how long the new side may take to catch up; default: ${DEFAULT-VALUE}")
    private Duration within = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException, JsonProcessingException {
        if (unblock != to.isEmpty()) {
            throw options.refused("give either --to CLUSTER or --unblock");
        }
        var author = options.author(reason.text());
        try (var session = AdminSessions.open(options.read())) {
            var orders = session.orders();
            return operation.run(session,
                    unblock
                            ? orders.draftUnblock(service, author)
                            : orders.draftSwitch(service, to, forced, within, author));
        }
    }
}
