/** When a node resets the connections of its clients, because traffic has left its cluster. */
@NullMarked
package io.evenkeel.core.reset;

import org.jspecify.annotations.NullMarked;
