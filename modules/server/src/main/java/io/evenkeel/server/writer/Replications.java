package io.evenkeel.server.writer;

import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.ReplicationProblems;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.replication.service.CopyComparison;
import io.evenkeel.replication.service.Ownership;
import io.evenkeel.replication.service.ReplicatedService;
import io.evenkeel.replication.service.ServiceReplication;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.ProcessReadiness;
import io.evenkeel.writer.WriterSettings;
import io.evenkeel.writer.verify.BackgroundComparison;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the replication of all services within one writer process. */
final class Replications implements AutoCloseable {

    private final EventSerdes serdes;
    private final Ownership ownership;
    private final List<Member> members;

    /**
     * The replication of one service, with the background comparison that checks its replicated indices against their
     * sources.
     */
    private static final class Member {

        private final ReplicatedService service;
        private final ServiceReplication replication;
        private final CopyComparison comparison;
        /**
         * The firing or resolved alert about a failure of the comparison; null until the comparison has run in this
         * process.
         */
        private volatile @Nullable ProblemReported comparisonFailure;

        Member(ReplicatedService service, ServiceReplication replication) {
            this.service = service;
            this.replication = replication;
            comparison = new CopyComparison(service, replication::findRunning, InstantSource.system());
        }

        BackgroundComparison.Task task() {
            return new BackgroundComparison.Task(service.id().value(), () -> replication.findRunning().isPresent(),
                    comparison::hasWork, () -> false, () -> comparison::takeTurn, reason -> comparisonFailure =
                            new ReplicationProblems(service.id()).comparisonFailure(reason.orElse(null)));
        }
    }

    /** Starts replication as soon as {@code mayReplicate} is true. */
    Replications(EvenkeelConfig config, WriterSettings settings, ProcessReadiness readiness, MeterRegistry registry,
            BooleanSupplier mayReplicate) {
        serdes = new EventSerdes(config.registry().settings());
        var services = WriterSetup.forReplication(config);
        ownership = new Ownership(services, settings.kafka(), settings.topics(), mayReplicate);
        members = services.stream()
                .map(service -> new Member(service,
                        new ServiceReplication(service, ownership, settings.kafka(), settings.topics(), serdes,
                                quiet(service.service()))))
                .toList();
        for (var member : members) {
            var id = member.service.id();
            readiness.check("replication of " + id, () -> ownership.findUnreachable(id));
            member.service.clusters()
                    .forEach((target,
                            cluster) -> new ReplicationMeters(id.value(), target.value(), cluster.counters(),
                                    () -> member.replication.findStatus(target), InstantSource.system())
                                    .bindTo(registry));
        }
    }

    /**
     * Returns how long a cluster must have received no writes before it is rewound. The time is capped at the service's
     * maximum lag, because a service that tolerates little lag also needs its protection restored quickly.
     */
    private static Duration quiet(DecisionPolicy.Service service) {
        return Collections.min(List.of(ServiceReplication.QUIET, service.maxLag(null)));
    }

    List<BackgroundComparison.Task> comparisons() {
        return members.stream().map(Member::task).toList();
    }

    /**
     * Returns the firing and resolved alerts about differences between the clusters, failed comparisons, retired copies
     * of indices, and lifecycle policies.
     */
    List<ProblemReported> problems() {
        return members.stream()
                .flatMap(each -> Stream.of(each.comparison.findDifferences(),
                        Optional.ofNullable(each.comparisonFailure), each.replication.findCapacityProblem(),
                        each.replication.findCaveatProblem(), each.replication.findLifecycleProblem()))
                .flatMap(Optional::stream)
                .toList();
    }

    @Override
    public void close() {
        try (serdes) {
            members.forEach(each -> each.replication.close());
            ownership.close();
            members.forEach(each -> each.service.close());
        }
    }
}
