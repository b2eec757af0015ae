package io.evenkeel.core.facts;

import io.evenkeel.core.cluster.ClusterId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A mapping, setting, alias, template, pipeline, script, user or role that is not the same in two clusters.
 *
 * @param index the name or pattern that has led to it; null for scripts, users and roles
 * @param path such as {@code products: mappings.price.type}
 * @param primary the value there; null if it is missing. Likewise {@code standby}
 * @param breaksSearches whether it is a missing alias or another field type
 */
public record DefinitionDifference(@Nullable String index, String path, @Nullable String primary,
        @Nullable String standby, boolean breaksSearches) {

    /** Whether searches that work in the standby would fail in the primary, or find other documents. */
    public boolean breaksPrimary() {
        return breaksSearches && standby != null;
    }

    public boolean breaksStandby() {
        return breaksSearches && primary != null;
    }

    /** Such as {@code products: mappings.price.type is long in blue, and float in green}. */
    public String describe(ClusterId primaryName, ClusterId standbyName) {
        return path + " is " + Objects.requireNonNullElse(primary, "missing") + " in " + primaryName + ", and "
                + Objects.requireNonNullElse(standby, "missing") + " in " + standbyName;
    }
}
