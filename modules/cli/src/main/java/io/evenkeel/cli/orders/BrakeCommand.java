package io.evenkeel.cli.orders;

import io.evenkeel.cli.AdminSessions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Trips the brake, which also trips by itself when too many incidents need an action. */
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
        try (var session = AdminSessions.open(options.read())) {
            var brake = session.orders().brake(options.author(reason.text()));
            options.print("the brake is on: all actions on all clusters are stopped. To release it: "
                    + brake.releaseCommand());
        }
        return 0;
    }
}
