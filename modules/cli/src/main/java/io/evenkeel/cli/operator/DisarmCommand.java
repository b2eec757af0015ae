package io.evenkeel.cli.operator;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "disarm", header = "Return to dry run: stop actions on a cluster or a service", description = """
        The subject stays disarmed until an operator arms the same subject again. Neither a configuration file, nor \
        a policy, nor arming a different subject changes that.""", footer = """
        evenkeel disarm primary replace
        evenkeel disarm '*' --reason "wrong decisions\"""")
public final class DisarmCommand implements Callable<Integer> {

    @Mixin
    private OperatorOptions options = new OperatorOptions();
    @Mixin
    private ArmedSubject disarmed = new ArmedSubject();
    @Option(names = "--reason", paramLabel = "TEXT", description = "why you are doing this; shown to other operators")
    private String reason = "no reason given";

    @Override
    public Integer call() throws InterruptedException {
        var read = options.read();
        try (var session = options.openSession(read)) {
            var override = session.operatorActions()
                    .disarm(disarmed.subject(), disarmed.action(), options.attribution(reason));
            options.print(override.subject() + " is disarmed until somebody arms it again.");
            options.printScope(read, override);
        }
        return 0;
    }
}
