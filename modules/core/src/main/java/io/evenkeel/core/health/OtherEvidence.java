package io.evenkeel.core.health;

import io.evenkeel.core.health.policy.NodePolicy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Evidence other than probes for a node that a majority votes DOWN.
 *
 * @param lifeSigns at most one of each kind
 * @param failingSince first failure; null if there is none
 */
record OtherEvidence(List<LifeSign> lifeSigns, @Nullable Instant failingSince, NodePolicy policy,
        EvaluationTime moment) {

    /** A sign of life that is too new to date from before the failure. */
    Optional<LifeSign> contradiction() {
        if (failingSince == null) {
            return Optional.empty();
        }
        var from = reliableFrom(failingSince);
        return lifeSigns.stream()
                .filter(life -> life.alive() && !life.observedAt().isBefore(from)
                        && !moment.isSilent(life.observedAt(), policy.staleAfter()))
                .findFirst();
    }

    /**
     * A sign of life that may date from before the failure. The next one will show: two vantages that are cut off see
     * the same as a majority that probes a dead node. Empty after {@code contradictionAfter}.
     *
     * @param downSince since when a majority votes DOWN
     */
    Optional<LifeSign> unclear(Instant downSince) {
        var now = moment.now();
        if (failingSince == null || now.isBefore(reliableFrom(failingSince))
                || !now.isBefore(downSince.plus(policy.contradictionAfter()))) {
            return Optional.empty();
        }
        return lifeSigns.stream().filter(life -> life.alive() && !life.observedAt().isBefore(failingSince)).findFirst();
    }

    private Instant reliableFrom(Instant firstFailure) {
        return firstFailure.plus(policy.contradictionAfter());
    }

    static String described(LifeSign life) {
        return switch (life.kind()) {
            case MEMBERSHIP -> "the master listed it as a member at " + life.observedAt();
            case OWN_REPORT -> "the agent on its host got a response at " + life.observedAt();
        };
    }
}
