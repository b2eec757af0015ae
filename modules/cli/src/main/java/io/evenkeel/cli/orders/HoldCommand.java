package io.evenkeel.cli.orders;

import io.evenkeel.admin.Orders;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "hold", header = "Stop all actions on a cluster, a service or a node", description = """
        Probes and alerts continue. The hold ends when it expires, or with 'evenkeel release'.""", footer = """
        evenkeel hold primary --reason "rolling upgrade" --for 2h
        evenkeel hold '*' --reason "stop all automation\"""")
public final class HoldCommand implements Callable<Integer> {

    @Mixin
    private StopOrder order = new StopOrder();

    @Override
    public Integer call() throws InterruptedException {
        return order.give(Orders::hold, "on hold");
    }
}
