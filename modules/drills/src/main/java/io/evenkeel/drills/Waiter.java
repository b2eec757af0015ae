package io.evenkeel.drills;

import java.util.Optional;
import java.util.function.Supplier;

/** Waits for a stage of a drill, and throws if the drill must abort in the meantime. */
interface Waiter {

    /**
     * Blocks until the drill has reached the stage.
     *
     * @param obstacle returns why the stage is not reached yet
     */
    void await(String stage, Supplier<Optional<String>> obstacle) throws InterruptedException;
}
