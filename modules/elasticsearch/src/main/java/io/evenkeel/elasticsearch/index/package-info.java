/** Reads the documents and shard statistics of an index. A read returns a complete result or fails. */
@NullMarked
package io.evenkeel.elasticsearch.index;

import org.jspecify.annotations.NullMarked;
