package io.evenkeel.dashboard.api;

import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.Orders;
import java.util.List;
import java.util.function.Supplier;

/**
 * Everything that the API reads from and writes to.
 *
 * @param problems why this process does not do all of its work; empty if it does
 */
public record ApiPorts(FleetView fleet, Orders orders, Supplier<List<String>> problems) {}
