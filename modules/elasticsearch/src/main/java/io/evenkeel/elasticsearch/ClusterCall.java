package io.evenkeel.elasticsearch;

/** One or more requests to a cluster that have a result. */
@FunctionalInterface
public interface ClusterCall<T> {

    T send() throws ClusterException;
}
