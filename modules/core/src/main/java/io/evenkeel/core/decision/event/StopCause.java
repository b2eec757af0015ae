package io.evenkeel.core.decision.event;

/**
 * Why DECISION stops actions by itself.
 *
 * @param scope the cluster; the zone for {@link Kind#ZONE}; {@code *} for {@link Kind#BRAKE}
 * @param finding what was seen, for people
 */
public record StopCause(Kind kind, String scope, String finding) {

    public enum Kind {
        STORM, ZONE, BRAKE, RULE_ERROR, FACTS_MISSING;

        /** The subject of decisions and alerts. No node, cluster or service can have this name. */
        public String subject(String scope) {
            return switch (this) {
                case STORM -> scope + "/*";
                case ZONE -> "*/zone/" + scope;
                case BRAKE -> "*/brake";
                case RULE_ERROR -> scope + "/*/rule-error";
                case FACTS_MISSING -> scope + "/*/facts";
            };
        }
    }

    public static StopCause brake(String finding) {
        return new StopCause(Kind.BRAKE, "*", finding);
    }
}
