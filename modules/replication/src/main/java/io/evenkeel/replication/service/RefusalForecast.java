package io.evenkeel.replication.service;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.cluster.CatalogReader;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.RepositoryCheck;
import io.evenkeel.replication.definition.CopyCreator;
import io.evenkeel.replication.definition.RefusalCheck;
import io.evenkeel.replication.lifecycle.LifecycleCheck;
import io.evenkeel.replication.rules.Caveat;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Step;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What replication would refuse or warn about in the indices of a service. It needs no running process.
 *
 * @param refused the reason for each index that is refused, by its name
 * @param caveats the {@linkplain Caveat caveats} of the existing copies, and why a snapshot repository cannot serve
 */
public record RefusalForecast(SortedMap<String, String> refused, List<String> caveats) {

    /** Reads both clusters, in the direction in which replication has last copied. Read-only. */
    public static RefusalForecast read(ReplicatedService service) throws ClusterException {
        var clusters = from(service, service.service().standby());
        var rules = new CatalogReader(clusters, service.selection(), Set.of()).read();
        if (!hasCopied(rules)) {
            clusters = from(service, service.service().primary());
            rules = new CatalogReader(clusters, service.selection(), Set.of()).read();
        }
        var refused = new TreeMap<String, String>();
        var caveats = new ArrayList<String>();
        for (String name : rules.names()) {
            try {
                check(clusters, rules.next(name, _ -> true)).forEach(caveat -> caveats.add(caveat.describe(name)));
            } catch (ClusterException failed) {
                if (Failure.of(failed).effect() != FailureCode.Effect.REFUSE) {
                    throw failed;
                }
                refused.put(rules.label(name), Failure.of(failed).message());
            }
        }
        rules.findStreamCaveats().forEach((stream, caveat) -> caveats.add(caveat.describe(stream)));
        caveats.addAll(LifecycleCheck.predict(clusters, rules, service.retention(), false));
        for (var source : List.of(service.service().primary(), service.service().standby())) {
            findObstacle(from(service, source)).ifPresent(caveats::add);
        }
        return new RefusalForecast(refused, caveats);
    }

    private static Optional<String> findObstacle(Clusters clusters) throws ClusterException {
        String repository = clusters.source().ownSettings().snapshotRepository();
        if (repository == null) {
            return Optional.empty();
        }
        var check = new RepositoryCheck(clusters, repository);
        return check.findObstacle().map(check::describe);
    }

    private static Clusters from(ReplicatedService service, ClusterId source) {
        return service.from(source, InstantSource.system());
    }

    private static boolean hasCopied(IndexRules rules) {
        for (String name : rules.names()) {
            var link = rules.registry().links().get(name);
            if (link != null && !link.isTurned() && link.sourceCluster().equals(rules.source().clusterUuid())) {
                return true;
            }
        }
        return false;
    }

    private static List<Caveat> check(Clusters clusters, Step step) throws ClusterException {
        if (step instanceof Step.Refuse(var failure)) {
            throw failure.exception();
        }
        if (step instanceof Step.Follow(var source, var copy)) {
            return new RefusalCheck(clusters).predictExistingCopy(source, copy);
        }
        if (step instanceof Step.Create create) {
            var creator = new CopyCreator(clusters, _ -> {});
            creator.simulate(creator.define(create.source()));
        }
        return List.of();
    }
}
