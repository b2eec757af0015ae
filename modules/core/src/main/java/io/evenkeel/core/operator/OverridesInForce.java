package io.evenkeel.core.operator;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.operator.OperatorOverride.Arm;
import io.evenkeel.core.operator.OperatorOverride.Disarm;
import io.evenkeel.core.operator.OperatorOverride.Hold;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which overrides apply to an action at a given time. If overrides conflict, the one that stops the action
 * wins.
 *
 * <p>
 * Every component that checks whether Evenkeel may act uses this class. docs/operate/control.md explains the rules to
 * operators.
 */
public record OverridesInForce(Collection<OperatorOverride> overrides, Instant now) {

    private static final Comparator<OperatorOverride> LONGEST_FIRST =
            Comparator.comparing((OperatorOverride override) -> override.expiresAt().orElse(null),
                    Comparator.nullsFirst(Comparator.<Instant>reverseOrder()));

    /**
     * Returns the holds that stop an action, the longest-lasting one first. Any one of them is enough to stop it.
     *
     * @param subjects the clusters, node or service that the action affects
     */
    public List<Hold> holding(Collection<String> subjects) {
        return active(Hold.class).filter(hold -> subjects.stream().anyMatch(hold::covers)).toList();
    }

    /** Returns the overrides that keep an action in dry run. Any one of them is enough. */
    public List<Disarm> disarming(Action action, Collection<String> subjects) {
        return active(Disarm.class)
                .filter(disarm -> subjects.stream().anyMatch(subject -> disarm.appliesTo(subject, action)))
                .filter(disarm -> !isArmedAgain(disarm, action))
                .toList();
    }

    /**
     * Returns the longest-lasting override that arms an action for one of these names. It applies only if no override
     * disarms the action.
     */
    public Optional<Arm> arming(Action action, Collection<String> names) {
        return active(Arm.class).filter(arm -> names.stream().anyMatch(name -> arm.appliesTo(name, action)))
                .findFirst();
    }

    /** Returns whether an operator has armed exactly this subject after it was disarmed. */
    private boolean isArmedAgain(Disarm disarm, Action action) {
        return active(Arm.class).anyMatch(
                arm -> arm.name().equals(disarm.name()) && arm.includes(action) && arm.setAt().isAfter(disarm.setAt()));
    }

    private <T extends OperatorOverride> Stream<T> active(Class<T> type) {
        return overrides.stream()
                .filter(override -> type.isInstance(override) && override.activeAt(now))
                .sorted(LONGEST_FIRST)
                .map(type::cast);
    }
}
