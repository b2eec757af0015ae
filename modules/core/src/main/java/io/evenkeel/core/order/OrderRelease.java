package io.evenkeel.core.order;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.text.Printable;

/**
 * Ends a standing order. Unlike a tombstone, it has an author.
 *
 * @param key of the order
 * @param reason may be empty
 */
public record OrderRelease(String key, Author by, String reason) implements StandingOrderRecord {

    public OrderRelease {
        reason = Printable.reason(reason);
    }
}
