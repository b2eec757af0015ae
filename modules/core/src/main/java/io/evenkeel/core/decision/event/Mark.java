package io.evenkeel.core.decision.event;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What shall happen to the mark of a service in one cluster. The mark is an alias. Clients send searches to the
 * inactive cluster only while it has this alias.
 *
 * @param reason one sentence for people
 * @param checkedAt when the oldest check began that allows {@link Wish#SET}; null for the other wishes
 */
public record Mark(ClusterId cluster, Wish wish, String reason, @Nullable Instant checkedAt) {

    /** The index that has the mark, unless the configuration names another canary. */
    public static final String CANARY_INDEX = "evenkeel-canary";
    public static final String ALIAS_PREFIX = "evenkeel-readable-";

    public enum Wish {
        SET,
        REMOVE,
        /** Nothing proves that the data is complete, or that it is not. So a mark that a person has set stays too. */
        LEAVE
    }

    public static Mark remove(ClusterId cluster, String reason) {
        return new Mark(cluster, Wish.REMOVE, reason, null);
    }

    public static Mark leave(ClusterId cluster, String reason) {
        return new Mark(cluster, Wish.LEAVE, reason, null);
    }

    public static String alias(ServiceId service) {
        return ALIAS_PREFIX + service;
    }
}
