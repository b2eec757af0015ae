/** Stores with the state how far each input is processed, so that the offsets of a consumer group need no trust. */
@NullMarked
package io.evenkeel.topology.position;

import org.jspecify.annotations.NullMarked;
