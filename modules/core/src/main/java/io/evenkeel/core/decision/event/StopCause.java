package io.evenkeel.core.decision.event;

/**
 * Why the DECISION application has stopped actions automatically.
 *
 * @param scope the cluster; the zone for {@link Kind#ZONE}; {@code *} for {@link Kind#CIRCUIT_BREAKER}
 * @param finding what was observed, for operators
 */
public record StopCause(Kind kind, String scope, String finding) {

    public enum Kind {
        STORM, ZONE, CIRCUIT_BREAKER, RULE_ERROR, FACTS_MISSING;

        /**
         * Returns the subject to use in decisions and alerts. It cannot collide with the name of a node, cluster or
         * service.
         */
        public String subject(String scope) {
            return switch (this) {
                case STORM -> scope + "/*";
                case ZONE -> "*/zone/" + scope;
                case CIRCUIT_BREAKER -> "*/circuit-breaker";
                case RULE_ERROR -> scope + "/*/rule-error";
                case FACTS_MISSING -> scope + "/*/facts";
            };
        }
    }

    public static StopCause circuitBreaker(String finding) {
        return new StopCause(Kind.CIRCUIT_BREAKER, "*", finding);
    }
}
