package io.evenkeel.core.operator;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.text.Printable;

/**
 * Ends an override. Unlike a tombstone, it records an author.
 *
 * @param key the key of the override
 * @param reason may be empty
 */
public record OverrideRelease(String key, Author by, String reason) implements OverrideRecord {

    public OverrideRelease {
        reason = Printable.reason(reason);
    }
}
