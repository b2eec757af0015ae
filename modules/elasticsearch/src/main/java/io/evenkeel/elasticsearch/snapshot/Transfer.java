package io.evenkeel.elasticsearch.snapshot;

/**
 * The progress of an upload into a repository, or of a download from it.
 *
 * @param totalBytes it grows while shards start, because each one lists its own files
 * @param nodes how many nodes are transferring files
 */
public record Transfer(long doneBytes, long totalBytes, int nodes) {}
