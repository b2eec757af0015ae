/** The commands that start the main process and publish its policy. */
@NullMarked
package io.evenkeel.cli.run;

import org.jspecify.annotations.NullMarked;
