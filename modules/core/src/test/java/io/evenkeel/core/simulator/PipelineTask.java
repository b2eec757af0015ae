package io.evenkeel.core.simulator;

/** A task of a Streams application. One instance runs it at a time. */
interface PipelineTask {

    /** A new owner starts it from the last commit. */
    void start();

    /** Its owner is gone. Uncommitted work is lost. */
    void stop();

    /** Its owner is paused: it reads nothing and keeps its memory. */
    void freeze();

    /** Its owner continues, and still owns the task. */
    void thaw();

    /** A former owner continues although another instance has taken over, and tries to commit. */
    void wakeAsZombie();

    /** Kills its owner right before the next commit that has outputs. */
    void dieBeforeCommit(Runnable death);
}
