/** Replicates the indices of a service in the direction of its traffic, as a part of the pipeline. */
@NullMarked
package io.evenkeel.replication.service;

import org.jspecify.annotations.NullMarked;
