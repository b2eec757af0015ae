package io.evenkeel.replication.testing;

import java.util.Set;

/** One thing that an application does to the source, or one fault of replication. A rebuild is a series of them. */
public sealed interface Operation {

    record Create(String index) implements Operation {}

    record Delete(String index) implements Operation {}

    record SetOpen(String index, boolean isOpen) implements Operation {}

    /** Adds, removes or swaps an alias in one step, so that it has exactly these indices. */
    record Point(String alias, Set<String> indices) implements Operation {}

    /** Creates or updates the documents with the ids from {@code first} on. */
    record Write(String index, int first, int count, int price) implements Operation {}

    record DeleteAll(String index) implements Operation {}

    /** From now on, no batch of this index reaches the standby. */
    record Stall(String index) implements Operation {}

    /** From now on, the source rejects replication's reads of this index as too many requests. */
    record FailReads(String index) implements Operation {}

    /** Ends both faults. */
    record Repair() implements Operation {}
}
