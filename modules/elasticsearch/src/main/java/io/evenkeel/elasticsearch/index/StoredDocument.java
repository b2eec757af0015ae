package io.evenkeel.elasticsearch.index;

import org.jspecify.annotations.Nullable;

/** @param content null if the index keeps no source, or it was not read */
public record StoredDocument(long version, @Nullable Content content) {}
