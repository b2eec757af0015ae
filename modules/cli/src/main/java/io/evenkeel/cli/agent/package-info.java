/** {@code evenkeel agent} and {@code evenkeel node-health}. */
@NullMarked
package io.evenkeel.cli.agent;

import org.jspecify.annotations.NullMarked;
