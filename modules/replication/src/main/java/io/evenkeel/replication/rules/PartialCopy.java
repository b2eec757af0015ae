package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import java.time.Instant;

/**
 * The stored mark of a copy that has followed a user who saw only a part of its source. It outlasts that restriction,
 * because the copy still lacks what was hidden.
 *
 * @param foundAt when replication first found the restriction
 */
public record PartialCopy(Instant foundAt) {

    public PartialCopy {
        requireNonNull(foundAt);
    }
}
