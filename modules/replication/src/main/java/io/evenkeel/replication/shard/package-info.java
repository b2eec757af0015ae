/** Copies the documents of one shard, finds its deletes, and proves that no other program has written to its copy. */
@NullMarked
package io.evenkeel.replication.shard;

import org.jspecify.annotations.NullMarked;
