/** {@code evenkeel agent}: starts the probes, and reloads their configuration. */
@NullMarked
package io.evenkeel.cli.agent;

import org.jspecify.annotations.NullMarked;
