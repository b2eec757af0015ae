/**
 * What the parts of the writer share: the queued indices, the settings, and what can keep writes from being applied.
 */
@NullMarked
package io.evenkeel.writer;

import org.jspecify.annotations.NullMarked;
