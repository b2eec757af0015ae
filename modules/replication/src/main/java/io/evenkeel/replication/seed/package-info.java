/**
 * Seeds a copy from a snapshot of its source, instead of indexing each document again. {@link Seeder} takes the steps,
 * and {@link SeedRestore} has those that need only the target.
 */
@NullMarked
package io.evenkeel.replication.seed;

import org.jspecify.annotations.NullMarked;
