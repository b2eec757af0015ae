package io.evenkeel.admin.status;

import io.evenkeel.core.decision.SearchFallback;
import io.evenkeel.core.decision.SearchFallback.Availability;

/**
 * Whether the searches of a service could fall back now. It shows the mark that was seen, not the one that is wanted.
 *
 * @param to the inactive cluster
 */
public record FallbackRow(String to, Availability availability, String reason) {

    public static FallbackRow of(SearchFallback fallback) {
        return new FallbackRow(fallback.to().value(), fallback.availability(), fallback.reason());
    }

    /** Such as {@code no, not to standby: ann holds standby}. */
    public String describe() {
        return switch (availability) {
            case AVAILABLE -> "yes, to " + to;
            case UNAVAILABLE -> "no, not to " + to;
            case UNKNOWN -> "unknown for " + to;
        } + ": " + reason;
    }
}
