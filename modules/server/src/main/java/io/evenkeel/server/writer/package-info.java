/** The process that applies queued writes. */
@NullMarked
package io.evenkeel.server.writer;

import org.jspecify.annotations.NullMarked;
