/** The command {@code replicate}. */
@NullMarked
package io.evenkeel.cli.replication;

import org.jspecify.annotations.NullMarked;
