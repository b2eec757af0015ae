package io.evenkeel.elasticsearch;

/** Gets the state of long work. It may sleep, to slow that work down. */
@FunctionalInterface
public interface Progress {

    Progress NONE = (_, _, _) -> {};

    void report(String task, long done, long total) throws InterruptedException;
}
