/**
 * The client library that keeps applications working during a failover. Start at
 * {@link io.evenkeel.client.FailoverClient}. The Python package in modules/client-python implements the same rules.
 * <ul>
 * <li>A request passes through {@code FailoverTransport} and {@code FailoverHttpClient}, and becomes a {@code Call}.
 * The call decides where each attempt goes. The {@code Dispatcher} supervises pending calls.
 * <li>{@code ActiveCluster} follows DNS. It has a {@code ClusterConnection} for each cluster, with a
 * {@code ConnectionPool} for calls and a {@code Probe} for health checks.
 * <li>The rules do no I/O and read no clock: {@code Routing}, {@code DnsAge}, {@code AddressHealth},
 * {@code FallbackAliasState}, {@code RequestKind} and {@code RetryBudget}.
 * </ul>
 */
@NullMarked
package io.evenkeel.client;

import org.jspecify.annotations.NullMarked;
