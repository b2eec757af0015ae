package io.evenkeel.server.config;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.decision.policy.FactUse;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import io.evenkeel.core.health.policy.Quorum;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Reads the keys of {@code decision} that limit actions. */
final class SafetyReader {

    private static final Duration DAY = Duration.ofDays(1);
    private static final int MANY = 100_000;

    private final SafetyPolicy usual = SafetyPolicy.defaults();
    private final Section section;

    SafetyReader(Section decision) {
        this.section = decision;
    }

    /**
     * Reads the safety limits of actions, and which actions require approval.
     *
     * @param isStandalone one host cannot distinguish a dead cluster from a failure of its own network, so all actions
     *     then require approval by default. An outside agent that falls silent must not block an approved failover
     */
    SafetyPolicy read(boolean isStandalone, int vantages) {
        var approval = isStandalone && !section.has("approval") ? EnumSet.allOf(Action.class) : approval();
        boolean skipsSilent = isStandalone && vantages > 1 && approval.contains(Action.FAIL_OVER);
        return new SafetyPolicy(limits(section.section("limits")), storm(section.section("storm")),
                circuitBreaker(section.section("circuitBreaker")), facts(section.section("facts")),
                section.duration("replaceCoolDown", usual.replaceCoolDown(), Duration.ZERO, Duration.ofDays(7)),
                section.duration("rebuildWithin", usual.rebuildWithin(), Duration.ZERO, Duration.ofDays(1)),
                new TreeSet<>(approval), skipsSilent ? Quorum.REPORTING : Quorum.CONFIGURED);
    }

    private SafetyPolicy.Limits limits(Section limits) {
        return new SafetyPolicy.Limits(limits.integer("atOnce", usual.limits().atOnce(), 1, MANY),
                limits.integer("perHour", usual.limits().perHour(), 1, MANY),
                limits.integer("perZone", usual.limits().perZone(), 1, MANY));
    }

    private SafetyPolicy.Storm storm(Section storm) {
        return new SafetyPolicy.Storm(storm.integer("nodes", usual.storm().nodes(), 1, MANY),
                storm.integer("percent", usual.storm().percent(), 1, 100),
                storm.duration("window", usual.storm().window(), Duration.ofSeconds(1), DAY),
                storm.duration("coolDown", usual.storm().coolDown(), Duration.ZERO, DAY));
    }

    private SafetyPolicy.CircuitBreaker circuitBreaker(Section circuitBreaker) {
        return new SafetyPolicy.CircuitBreaker(
                circuitBreaker.integer("incidents", usual.circuitBreaker().incidents(), 1, MANY),
                circuitBreaker.duration("window", usual.circuitBreaker().window(), Duration.ofSeconds(1), DAY));
    }

    private FactUse facts(Section facts) {
        String use = facts.choice("use", usual.facts().name().toLowerCase(Locale.ROOT), "required", "optional", "off");
        return FactUse.valueOf(use.toUpperCase(Locale.ROOT));
    }

    private Set<Action> approval() {
        var actions = EnumSet.noneOf(Action.class);
        for (String label : section.texts("approval")) {
            Arrays.stream(Action.values())
                    .filter(action -> action.label().equals(label))
                    .findFirst()
                    .ifPresentOrElse(actions::add, () -> section.reportError("approval", "must list some of "
                            + Arrays.stream(Action.values()).map(Action::label).collect(Collectors.joining(", "))
                            + ", was '" + label + "'"));
        }
        return actions;
    }
}
