package io.evenkeel.core.decision.event;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What should happen to the fallback alias of a service in one cluster. Clients send searches to the passive cluster
 * only while it has this alias.
 *
 * @param reason one sentence for operators
 * @param checkedAt the start of the oldest reading of this cluster that justifies {@link Wish#SET}; null for the other
 *     values
 * @param confirmedAt the start of the last passed check, if an alias with {@link Wish#LEAVE} may be renewed; otherwise
 *     null
 */
public record FallbackAlias(ClusterId cluster, Wish wish, String reason, @Nullable Instant checkedAt,
        @Nullable Instant confirmedAt) {

    /**
     * The canary index, a small test index that carries the fallback alias. The configuration may name a different
     * index.
     */
    public static final String CANARY_INDEX = "evenkeel-canary";
    public static final String PREFIX = "evenkeel-readable-";

    public enum Wish {
        SET,
        REMOVE,
        /**
         * Nothing proves that the data is complete or incomplete, so the fallback alias stays as it is, even if an
         * operator has set it.
         */
        LEAVE
    }

    public FallbackAlias(ClusterId cluster, Wish wish, String reason, @Nullable Instant checkedAt) {
        this(cluster, wish, reason, checkedAt, null);
    }

    public static FallbackAlias remove(ClusterId cluster, String reason) {
        return new FallbackAlias(cluster, Wish.REMOVE, reason, null);
    }

    public static FallbackAlias leave(ClusterId cluster, String reason) {
        return new FallbackAlias(cluster, Wish.LEAVE, reason, null);
    }

    public FallbackAlias withConfirmedAt(@Nullable Instant time) {
        return new FallbackAlias(cluster, wish, reason, checkedAt, time);
    }

    /** Returns whether Evenkeel may write to this canary index, which is not the case if it is an index of the user. */
    public static boolean isOwnCanary(String index) {
        return index.startsWith(CANARY_INDEX);
    }

    public static String name(ServiceId service) {
        return PREFIX + service;
    }
}
