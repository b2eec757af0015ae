/**
 * The commands that start the pipeline and the writer, and publish the policy: {@code run}, {@code standalone},
 * {@code writer} and {@code config publish}.
 */
@NullMarked
package io.evenkeel.cli.run;

import org.jspecify.annotations.NullMarked;
