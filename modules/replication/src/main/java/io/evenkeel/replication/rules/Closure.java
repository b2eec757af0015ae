package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Records that replication closes a copy, and is therefore the one to open it again. It is stored before the copy is
 * closed. A copy that an operator has closed has none, and stays closed.
 *
 * @param uuid of the copy
 * @param undo for a temporary close, the body of the request that restores the old settings; null if the copy is closed
 *     because its source is
 */
public record Closure(String uuid, Instant at, @Nullable String undo) {

    public Closure {
        requireNonNull(uuid);
        requireNonNull(at);
    }

    /** The copy stays closed for as long as its source does. */
    public static Closure withSource(IndexMetadata copy, Instant now) {
        return new Closure(copy.uuid(), now, null);
    }

    /** Whether the copy is closed only to change a static setting. Any process that finds it must reopen the copy. */
    @JsonIgnore
    public boolean isTemporary() {
        return undo != null;
    }
}
