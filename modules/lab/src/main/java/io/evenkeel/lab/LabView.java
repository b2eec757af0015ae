package io.evenkeel.lab;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** The newest state of each node, cluster and alert, as the pipeline published it. */
public final class LabView {

    private final LabEvents events;

    LabView(LabEvents events) {
        this.events = events;
    }

    /** One line for each problem. Empty if these nodes are UP, their clusters are HEALTHY and no alert fires. */
    public List<String> troubles(List<ElasticsearchNode> primary, ElasticsearchNode standby) {
        var troubles = new ArrayList<String>();
        var nodes = newest(NodeTransition.class, transition -> transition.node().toString());
        primary.forEach(node -> addUnlessUp(nodes, LabPlan.PRIMARY, node, troubles));
        addUnlessUp(nodes, LabPlan.STANDBY, standby, troubles);
        troubles.addAll(clusterTroubles(LabPlan.PRIMARY));
        troubles.addAll(clusterTroubles(LabPlan.STANDBY));
        firing().forEach(alert -> troubles.add("alert: " + alert.title()));
        return troubles;
    }

    boolean isFiring(AlertName name) {
        return firing().anyMatch(alert -> alert.label(Labels.NAME).equals(name.label()));
    }

    /** Whether this alert fires, and has this remedy as its next command. */
    boolean advises(AlertName name, Remedy remedy) {
        return firing().anyMatch(alert -> alert.label(Labels.NAME).equals(name.label())
                && CommandLine.of(remedy).equals(alert.command()));
    }

    private Stream<Alert> firing() {
        return newest(Alert.class, Alert::subject).values().stream().filter(Alert::fires);
    }

    /** One line if the cluster is not HEALTHY. */
    List<String> clusterTroubles(ClusterId cluster) {
        var known = newest(ClusterTransition.class, transition -> transition.cluster().value()).get(cluster.value());
        return known != null && known.to() == ClusterState.HEALTHY
                ? List.of()
                : List.of(cluster + " is " + (known == null ? "not known" : known.to()));
    }

    /** One line unless an agent has read both clusters since then. */
    List<String> comparisonTroubles(Instant since) {
        var problems = events.all(DataComparison.class, since, _ -> true)
                .stream()
                .map(seen -> ((DataComparison) seen.event()).problem())
                .toList();
        return problems.stream().anyMatch(Objects::isNull)
                ? List.of()
                : List.of(problems.isEmpty() ? "no result yet" : problems.getLast());
    }

    private static void addUnlessUp(Map<String, NodeTransition> newest, ClusterId cluster, ElasticsearchNode node,
            List<String> troubles) {
        String name = cluster + "/" + node.spec().name();
        var known = newest.get(name);
        if (known == null || known.to() != NodeState.UP) {
            troubles.add(name + " is " + (known == null ? "not known" : known.to()));
        }
    }

    private <T> Map<String, T> newest(Class<T> type, Function<T, String> key) {
        var newest = new LinkedHashMap<String, T>();
        events.all(type, Instant.EPOCH, _ -> true).forEach(seen -> {
            var event = type.cast(seen.event());
            newest.put(key.apply(event), event);
        });
        return newest;
    }
}
