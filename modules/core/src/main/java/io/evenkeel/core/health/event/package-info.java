/** What HEALTH publishes: transitions and states, with their votes and evidence. */
@NullMarked
package io.evenkeel.core.health.event;

import org.jspecify.annotations.NullMarked;
