package io.evenkeel.core.health;

import io.evenkeel.core.health.policy.NodePolicy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Weighs the signs of life of a node that a majority votes DOWN.
 *
 * @param lifeSigns at most one sign of each kind
 * @param failingSince the time of the first failure, or null if there is none
 */
record LifeSigns(List<LifeSign> lifeSigns, @Nullable Instant failingSince, NodePolicy policy, EvaluationTime moment) {

    /**
     * Returns a sign of life that contradicts the DOWN votes, because it was seen at least {@code contradictionAfter}
     * after the first failure. Empty if there is none.
     */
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
     * Returns a sign of life that was seen so soon after the first failure that it may be outdated. The node then does
     * not become DOWN until the next sign arrives, because two vantage points that are cut off observe the same as a
     * majority that probes a dead node. Returns empty once a majority has voted DOWN for {@code contradictionAfter}.
     *
     * @param downSince since when a majority has voted DOWN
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
            case OWN_REPORT -> "a probe from its own host got a response at " + life.observedAt();
        };
    }
}
