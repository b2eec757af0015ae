package io.evenkeel.cli.orders;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Sets the brake. It also trips by itself when too many nodes fail, and then stops only replacements. */
@Command(name = "brake", header = "Stop all actions on all clusters", description = """
        The brake never expires: a person must release it. Probes and alerts continue.""", footer = """
        evenkeel brake --reason "a bad image, nodes fail everywhere"
        evenkeel release --brake --by ann --reason "the image is fixed\"""")
public final class BrakeCommand implements Callable<Integer> {

    @Mixin
    private OrderOptions options = new OrderOptions();
    @Mixin
    private ReasonOption reason = new ReasonOption();

    @Override
    public Integer call() throws InterruptedException {
        var read = options.read();
        try (var session = options.openSession(read)) {
            var brake = session.orders().brake(options.author(reason.text()));
            options.print("the brake is on: all actions on all clusters are stopped.");
            options.printScope(read, brake);
        }
        return 0;
    }
}
