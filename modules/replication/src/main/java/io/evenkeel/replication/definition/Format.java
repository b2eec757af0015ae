package io.evenkeel.replication.definition;

import io.evenkeel.elasticsearch.index.Digester;

/**
 * How to read the documents of an index and of its copy.
 *
 * @param inSource the value of {@code _source} in a search; likewise {@code inTarget}
 * @param maxHits of one search
 */
public record Format(Object inSource, Object inTarget, int maxHits, Digester digester, boolean refreshesItself) {}
