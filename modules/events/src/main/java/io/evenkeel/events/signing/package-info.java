/** Who wrote a record on a topic that all agents may write, and whether it counts. See decision 0079. */
@NullMarked
package io.evenkeel.events.signing;

import org.jspecify.annotations.NullMarked;
