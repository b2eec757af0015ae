/** The process of {@code evenkeel reset-connections}. */
@NullMarked
package io.evenkeel.server.reset;

import org.jspecify.annotations.NullMarked;
