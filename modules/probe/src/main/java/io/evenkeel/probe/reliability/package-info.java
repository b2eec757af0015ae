/** Detects that an agent is cut off or was paused, in which case its failed probes prove nothing about the targets. */
@NullMarked
package io.evenkeel.probe.reliability;

import org.jspecify.annotations.NullMarked;
