package io.evenkeel.replication.definition;

import io.evenkeel.elasticsearch.bulk.Upserts;
import io.evenkeel.elasticsearch.index.Digester;

/**
 * The parameters for reading and comparing the documents of an index and its copy.
 *
 * @param inSource the value of {@code _source} for a search in the source
 * @param inTarget the value of {@code _source} for a search in the target
 * @param maxHits the maximum number of hits per search
 * @param refreshesItself whether automatic refresh is on
 * @param isReadOnly whether the index has a write block, as during a planned switch
 * @param upserts what an upsert into the copy stores
 */
public record ReadFormat(Object inSource, Object inTarget, int maxHits, Digester digester, boolean refreshesItself,
        boolean isReadOnly, Upserts upserts) {}
