/** Takes, restores and deletes the snapshots of a repository, and reads their progress. */
@NullMarked
package io.evenkeel.elasticsearch.snapshot;

import org.jspecify.annotations.NullMarked;
