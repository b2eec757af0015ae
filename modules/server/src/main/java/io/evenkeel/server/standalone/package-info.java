/** {@code evenkeel standalone}: all parts of Evenkeel in one process, on an embedded broker with a data directory. */
@NullMarked
package io.evenkeel.server.standalone;

import org.jspecify.annotations.NullMarked;
