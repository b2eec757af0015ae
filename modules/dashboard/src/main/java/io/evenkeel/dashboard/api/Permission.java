package io.evenkeel.dashboard.api;

import java.util.Locale;

/** What a token allows. Each level includes those before it. */
public enum Permission {
    /** See alerts and silences. */
    READ,
    /** Also acknowledge and silence. */
    OPERATE;

    boolean includes(Permission needed) {
        return compareTo(needed) >= 0;
    }

    /** As in the configuration. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
