package io.evenkeel.replication.rules;

import org.jspecify.annotations.Nullable;

/** What to do next for one name. {@link IndexRules} chooses it. */
public sealed interface Step {

    /** The index cannot be copied exactly. */
    record Refuse(Failure failure) implements Step {}

    /** Copying could destroy data. A person must decide. */
    record Stop(Failure failure) implements Step {}

    record Wait(Failure failure) implements Step {}

    /** @param occupant an index that the target already has under this name. It must be empty */
    record Create(IndexMetadata source, @Nullable IndexMetadata occupant) implements Step {}

    record Follow(IndexMetadata source, IndexMetadata target) implements Step {}

    /** The source has closed the index. Its copy may be open or closed. */
    record Close(IndexMetadata source, IndexMetadata target) implements Step {}

    /** The source has opened the index, whose copy was closed with it. */
    record Open(IndexMetadata target, Closure closure) implements Step {}

    /** The source has deleted the index, but searches in the target still need its copy. */
    record AwaitSuccessor() implements Step {}

    /** The source has deleted the index. The target keeps its copy, if it has one. */
    record Retire(Link link, @Nullable IndexMetadata target) implements Step {}

    /** A process has begun to retire this index. */
    record FinishRetiring(RetiredCopy copy) implements Step {}
}
