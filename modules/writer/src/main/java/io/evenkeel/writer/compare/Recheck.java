package io.evenkeel.writer.compare;

import io.evenkeel.writer.ObstacleException;
import java.util.List;

/** Separates real differences from writes in flight. */
public interface Recheck {

    /** Call this before the suspects are read. */
    void begin() throws ObstacleException, InterruptedException;

    /** Returns those that no write in flight explains. */
    List<Difference> confirm(List<Difference> suspects) throws ObstacleException, InterruptedException;
}
