/** What DECISION remembers. These records are stored as JSON, so a renamed component loses its value. */
@NullMarked
package io.evenkeel.core.decision.state;

import org.jspecify.annotations.NullMarked;
