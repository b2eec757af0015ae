/**
 * Commands that change what Evenkeel does: overrides, such as holds and silences, and one-time operator commands, such
 * as {@code switch} and {@code approve}.
 */
@NullMarked
package io.evenkeel.cli.operator;

import org.jspecify.annotations.NullMarked;
