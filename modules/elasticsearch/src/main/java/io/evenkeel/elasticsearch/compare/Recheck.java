package io.evenkeel.elasticsearch.compare;

import io.evenkeel.elasticsearch.ClusterException;
import java.util.List;

/** Separates real differences from writes in flight. */
public interface Recheck {

    /** Call this before the suspects are read. */
    void begin() throws ClusterException, InterruptedException;

    /** Returns those that no write in flight explains. */
    List<Difference> confirm(List<Difference> suspects) throws ClusterException, InterruptedException;
}
