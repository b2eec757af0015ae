package io.evenkeel.cli.orders;

import io.evenkeel.admin.Orders;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "maintenance", header = "Announce work on a cluster, a service or a node", description = """
        No action is taken on it, as with 'hold'. Alerts that the work explains are
        not sent.""", footer = """
        evenkeel maintenance primary/data-1 --reason "new disk" --for 1h
        evenkeel release primary/data-1 --maintenance""")
public final class MaintenanceCommand implements Callable<Integer> {

    @Mixin
    private StopOrder order = new StopOrder();

    @Override
    public Integer call() throws InterruptedException {
        return order.give(Orders::startMaintenance, "in maintenance");
    }
}
