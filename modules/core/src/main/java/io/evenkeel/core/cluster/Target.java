package io.evenkeel.core.cluster;

/** A node or a cluster that should exist: a record of the topic {@code targets}. */
public interface Target {}
