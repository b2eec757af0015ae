/** The simulated world and its true state: virtual time, random numbers, clusters, the network and AWS. */
@NullMarked
package io.evenkeel.core.simulator.world;

import org.jspecify.annotations.NullMarked;
