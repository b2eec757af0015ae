/** The records that the HEALTH application publishes: transitions and current states, with their votes and evidence. */
@NullMarked
package io.evenkeel.core.health.event;

import org.jspecify.annotations.NullMarked;
