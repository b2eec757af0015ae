/** Reads topics up to their end, on the thread of the caller. */
@NullMarked
package io.evenkeel.admin.log;

import org.jspecify.annotations.NullMarked;
