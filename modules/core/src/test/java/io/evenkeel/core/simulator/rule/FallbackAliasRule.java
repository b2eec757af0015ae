package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.event.FallbackAlias;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.simulator.world.ServiceData;
import io.evenkeel.core.simulator.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rule 13: only a passive cluster with the data gets the fallback alias, and it loses the alias if it fails or stays
 * behind, or is held itself. Nothing else takes it away, least of all the death of the active cluster or a hold on the
 * service. The alias follows each wish at once here.
 */
final class FallbackAliasRule extends Rule {

    private static final Duration SHORT_LAG = Duration.ofMinutes(1);

    /** Each step writes one document. Beyond twice {@code maxLag}, no outage of the source can explain the gap. */
    private static final long BEHIND_DOCUMENTS = 2 * DecisionPolicy.MAX_LAG.toMillis() / ServiceData.STEP;

    /** One cluster of a service. */
    private static final class Side {

        private final Service service;
        private final ClusterId cluster;
        private final boolean isExternal;
        private boolean hasAlias;
        private @Nullable Instant comparedAt;
        private @Nullable IndexData source;
        private @Nullable Instant behindSince;
        /** Whether it has failed, lacked data or been active since the fallback alias was last wanted. */
        private boolean suspect;

        Side(Service service, ClusterId cluster) {
            this.service = service;
            this.cluster = cluster;
            isExternal = service.direct() != null && service.replicated().isEmpty();
        }

        /** If the source does not answer, a copy is judged against what the source held last. */
        void compared(DataComparison comparison, Instant at) {
            if (!comparison.service().equals(service.id()) || comparison.side(cluster).isEmpty()
                    || (comparedAt != null && at.isBefore(comparedAt))) {
                return;
            }
            if (comparison.sides().size() == 2) {
                comparedAt = at;
                source = isExternal ? index(comparison, service.other(cluster)) : null;
            }
            boolean behind = source != null && isBehind(index(comparison, cluster), source);
            behindSince = behind ? Objects.requireNonNullElse(behindSince, at) : null;
            suspect |= behind;
        }

        boolean staysBehind() {
            return behindSince != null && behindSince.plus(SHORT_LAG).isBefore(comparedAt);
        }

        private static boolean isBehind(IndexData copy, IndexData source) {
            return source.all().count() - copy.all().count() > BEHIND_DOCUMENTS;
        }

        private static IndexData index(DataComparison comparison, ClusterId cluster) {
            return comparison.side(cluster).orElseThrow().indices().getFirst();
        }

        @Override
        public String toString() {
            return cluster + " of " + service.id();
        }
    }

    private final World world;
    private final List<Side> sides;
    private final Map<ClusterId, ClusterTransition> clusters = new HashMap<>();
    /** Subjects by the key of the override. */
    private final Map<String, String> holds = new HashMap<>();

    FallbackAliasRule(RuleContext context) {
        super(13, "the fallback alias follows the data");
        world = context.world();
        sides = context.policy()
                .decision()
                .services()
                .stream()
                .flatMap(service -> Stream.of(new Side(service, service.primary()),
                        new Side(service, service.standby())))
                .toList();
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.InputRead(DecisionInput.DataCompared(var comparison, _, var at)) ->
                sides.forEach(side -> side.compared(comparison, at));
            case PipelineEvent.InputRead(DecisionInput.ClusterChanged(var transition)) -> {
                clusters.merge(transition.cluster(), transition, (a, b) -> a.version() > b.version() ? a : b);
                sides.forEach(side -> side.suspect |= hasFailed(side.cluster));
            }
            case PipelineEvent.InputRead(DecisionInput.OverrideSet(OperatorOverride.Hold hold)) ->
                holds.put(hold.key(), hold.subject().toString());
            case PipelineEvent.InputRead(DecisionInput.OverrideReleased(var key)) -> holds.remove(key);
            case PipelineEvent.DecisionStored(var state) ->
                sides.forEach(side -> Optional.ofNullable(state.services().get(side.service.id().value()))
                        .ifPresent(known -> check(side, known.status())));
            default -> {
                // Not about the fallback alias.
            }
        }
    }

    private void check(Side side, ServiceStatus published) {
        var alias = published.fallbackAlias(side.cluster).orElseThrow();
        boolean active = published.active().equals(side.cluster);
        side.suspect |= active || mayLackData(side);
        if (alias.wish() == FallbackAlias.Wish.SET) {
            if (active) {
                violated(side + " gets the fallback alias while it is active");
            }
            if (!side.service.checksData() || (side.isExternal && side.comparedAt == null)
                    || side.behindSince != null) {
                violated(
                        side + " gets the fallback alias, although its data is unchecked or behind: " + alias.reason());
            }
            side.hasAlias = true;
            side.suspect = false;
        } else if (alias.wish() == FallbackAlias.Wish.REMOVE) {
            if (side.hasAlias && !side.suspect && !isHeld(side)) {
                violated(side + " loses the fallback alias without evidence against it: " + alias.reason());
            }
            side.hasAlias = false;
        }
        if (side.hasAlias && (hasFailed(side.cluster) || (!active && side.staysBehind()))) {
            violated(side + " keeps the fallback alias, although it has failed or stays behind");
        }
    }

    /** A {@link ServiceData.Flaw} is no reason. */
    private boolean mayLackData(Side side) {
        var data = world.data(side.service.id());
        var cluster = world.cluster(side.cluster);
        return data.copierDead().isNow() || !data.acceptsWrites(cluster) || data.copy(cluster).isDamaged()
                || data.copy(cluster).needsRewind() || data.active().equals(cluster);
    }

    private boolean hasFailed(ClusterId cluster) {
        var newest = clusters.get(cluster);
        return newest != null && (newest.to() == ClusterState.FAILED || newest.to() == ClusterState.QUORUM_LOST);
    }

    private boolean isHeld(Side side) {
        return holds.containsValue(side.cluster.value());
    }
}
