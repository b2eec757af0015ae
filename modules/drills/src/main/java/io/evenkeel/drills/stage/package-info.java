/** Runs the stages of a drill, and those of a scenario of the lab. */
@NullMarked
package io.evenkeel.drills.stage;

import org.jspecify.annotations.NullMarked;
