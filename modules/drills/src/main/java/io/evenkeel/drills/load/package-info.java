/** Clients that read and write during a drill, and count what they see. */
@NullMarked
package io.evenkeel.drills.load;

import org.jspecify.annotations.NullMarked;
