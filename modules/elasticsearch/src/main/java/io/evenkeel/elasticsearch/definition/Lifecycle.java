package io.evenkeel.elasticsearch.definition;

import static java.util.Objects.requireNonNull;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a lifecycle policy manages one index. It is all that another cluster needs to manage a copy in the same way.
 *
 * @param policy null for a new index that ISM may still adopt through an {@code ism_template}
 * @param settings the other lifecycle settings of the index by their full names, such as its rollover alias
 */
public record Lifecycle(Kind kind, @Nullable String policy, Map<String, String> settings) {

    /** The setting that keeps ISM from adopting an index if it is false. It is relative to {@code index}. */
    public static final String AUTO_MANAGE = "plugins.index_state_management.auto_manage";

    /** The names are stored. */
    public enum Kind {
        ISM("index.plugins.index_state_management.", "rollover_skip"), ILM("index.lifecycle.", "indexing_complete");

        final String prefix;

        /** The setting without which the policy gets stuck on an index that has been rolled over. */
        final String rolledOver;

        Kind(String prefix, String rolledOver) {
            this.prefix = prefix;
            this.rolledOver = prefix + rolledOver;
        }
    }

    public Lifecycle {
        requireNonNull(kind);
        settings = Map.copyOf(settings);
    }

    /** Returns whether a setting, relative to {@code index}, belongs to ISM or ILM. */
    public static boolean isSetting(String name) {
        return name.matches("(lifecycle|(plugins|opendistro)\\.index_state_management)\\..+");
    }
}
