package io.evenkeel.cli.operator;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.core.cluster.Subject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "replace", header = "Replace the instance of a node", description = """
        Moves the shards off the node, and then lets the Auto Scaling group replace the instance. A master-eligible \
        node can be replaced only if it is dead. The exit code is 1 if the replacement was refused or abandoned.""",
        footer = """
                evenkeel replace primary/i-0abc --reason "bad disk"
                evenkeel replace primary/data-1 --reason "bad disk" --dry-run""")
public final class ReplaceCommand implements Callable<Integer> {

    @Mixin
    private OperatorOptions options = new OperatorOptions();

    @Mixin
    private ReasonOption reason = new ReasonOption();

    @Mixin
    private OperationRunner operation = new OperationRunner();

    @Parameters(paramLabel = "CLUSTER/NODE", description = "the node to replace, by name or instance id")
    private Subject node;

    @Option(names = "--force", paramLabel = "GATE", split = ",",
            description = "bypass this gate once; only 'hold' can be bypassed, and never a hold of *")
    private List<String> forced = new ArrayList<>();

    @Option(names = "--within", paramLabel = "DURATION", defaultValue = "4h", converter = OverrideDuration.class,
            description = "how long the shards may take to move; default: ${DEFAULT-VALUE}")
    private Duration within = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException, JsonProcessingException {
        var author = options.attribution(reason.text());
        try (var session = options.openSession(options.read())) {
            return operation.run(session, session.operatorActions().draftReplacement(node, forced, within, author));
        }
    }
}
