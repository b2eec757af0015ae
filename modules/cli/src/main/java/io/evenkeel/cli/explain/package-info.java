/** The command {@code why}, which reads the history of the pipeline. */
@NullMarked
package io.evenkeel.cli.explain;

import org.jspecify.annotations.NullMarked;
