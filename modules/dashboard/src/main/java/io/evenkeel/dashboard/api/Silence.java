package io.evenkeel.dashboard.api;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.operator.OperatorOverride;
import java.time.Instant;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A silence as the API returns it.
 *
 * @param until when the silence expires; null if its record cannot be decoded
 */
record Silence(String subject, Author by, boolean verified, String reason, Instant setAt, @Nullable Instant until) {

    static final Comparator<Silence> SOONEST_END_FIRST =
            Comparator.comparing(Silence::until, Comparator.nullsLast(Comparator.<Instant>naturalOrder()))
                    .thenComparing(Silence::subject);

    static Silence of(OperatorOverride override) {
        return new Silence(override.subject().toString(), override.by(), override.by().verified(), override.reason(),
                override.setAt(), override.expiresAt().orElse(null));
    }
}
