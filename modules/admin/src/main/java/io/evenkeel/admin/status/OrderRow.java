package io.evenkeel.admin.status;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A standing order, as commands and the API show it.
 *
 * @param id null if another program gave the order without one
 * @param silencing whether it is a hold that also suppresses alerts
 * @param verified whether the name in {@code by} is verified, so that programs need not parse that text
 * @param until null if only a person can end it
 */
public record OrderRow(@Nullable String id, StandingOrder.Kind kind, boolean silencing, Subject subject, Author by,
        boolean verified, String reason, Instant setAt, @Nullable Instant until, String releaseCommand) {

    public static OrderRow of(StandingOrder order) {
        return new OrderRow(order.id(), order.kind(), order instanceof StandingOrder.Hold hold && hold.silencing(),
                order.subject(), order.by(), order.by().verified(), order.reason(), order.setAt(),
                order.expiresAt().orElse(null), CommandLine.of(Remedy.ending(order)));
    }

    /** The command that gave it, such as {@code hold --silence}. */
    public String label() {
        return kind.label() + (silencing ? " --silence" : "");
    }
}
