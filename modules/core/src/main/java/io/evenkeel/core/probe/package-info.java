/** The result of a probe, and what it proves. */
@NullMarked
package io.evenkeel.core.probe;

import org.jspecify.annotations.NullMarked;
