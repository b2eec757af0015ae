/**
 * What applications use to stay up through a failover. Start at {@link io.evenkeel.client.FailoverClient}. The Python
 * package in modules/client-python has the same rules.
 *
 * <ul>
 * <li>A request passes {@code FailoverTransport} and {@code FailoverHttpClient}, and becomes a {@code Call}. The call
 * decides where each attempt goes. The {@code Dispatcher} supervises the calls that wait.
 * <li>{@code ActiveCluster} follows DNS and Kafka. It has a {@code Side} for each cluster, with a
 * {@code ConnectionPool} for calls and a {@code Probe}.
 * <li>The rules have no I/O and no clock: {@code Routing}, {@code DnsAge}, {@code AddressHealth}, {@code Mark},
 * {@code RequestKind} and {@code RetryBudget}.
 * </ul>
 */
@NullMarked
package io.evenkeel.client;

import org.jspecify.annotations.NullMarked;
