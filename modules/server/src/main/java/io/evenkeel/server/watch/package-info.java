/** All of Evenkeel but its actions in one process, to try it on a real cluster. */
@NullMarked
package io.evenkeel.server.watch;

import org.jspecify.annotations.NullMarked;
