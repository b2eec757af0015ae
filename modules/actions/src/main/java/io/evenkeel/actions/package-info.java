/**
 * Carries out the actions that the DECISION application requests. A process claims a request, runs the pre-flight
 * check, calls AWS or Elasticsearch, and publishes the outcome. Start at {@link io.evenkeel.actions.ActionConsumer}.
 *
 * <p>
 * This package also maintains the fallback alias, publishes the failover metric, and checks the DNS routing. It defines
 * the interfaces to external systems, which {@code actions.aws} and {@code actions.elasticsearch} implement.
 */
@NullMarked
package io.evenkeel.actions;

import org.jspecify.annotations.NullMarked;
