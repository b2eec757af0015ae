package io.evenkeel.events.codec;

import static io.evenkeel.events.codec.AvroValues.cut;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.probe.AuthProblem;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeResult.ClusterProbed;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.NodeReported;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.ProbeResult.Timing;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.core.probe.SearchProgress;
import io.evenkeel.core.probe.SearchSample;
import io.evenkeel.events.avro.HealthStatus;
import io.evenkeel.events.avro.Master;
import io.evenkeel.events.avro.ProbePurpose;
import io.evenkeel.events.avro.ProbeReason;
import io.evenkeel.events.avro.ProbeSubject;
import io.evenkeel.events.avro.SearchResult;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Converts probe results to and from Avro. Results for nodes and for clusters share one record type. */
final class ProbeCodec {

    private ProbeCodec() {}

    static io.evenkeel.events.avro.ProbeResult encode(ProbeResult result) {
        var avro = io.evenkeel.events.avro.ProbeResult.newBuilder()
                .setCluster(result.cluster().value())
                .setSource(source(result.source()))
                .setLatencyMicros(AvroValues.micros(result.timing().latency()))
                .setAgeAtSendMicros(AvroValues.micros(result.timing().ageAtSend()))
                .setIntervalMillis(result.timing().interval().toMillis())
                .setStartDelayMicros(AvroValues.micros(result.timing().lateness()));
        switch (result) {
            case NodeProbed node -> {
                avro.setSubject(ProbeSubject.NODE)
                        .setNode(node.node().name())
                        .setIncarnation(node.incarnation())
                        .setPurpose(AvroValues.same(ProbePurpose.class, node.purpose()));
                setOutcome(avro, node.outcome());
            }
            case NodeReported report -> {
                avro.setSubject(ProbeSubject.NODE_REPORT)
                        .setNode(report.node().name())
                        .setIncarnation(report.incarnation())
                        .setPurpose(ProbePurpose.SCHEDULED);
                setOutcome(avro, report.outcome());
            }
            case ClusterProbed cluster -> avro.setSubject(ProbeSubject.CLUSTER)
                    .setPurpose(AvroValues.same(ProbePurpose.class, cluster.purpose()))
                    .setReason(ProbeReason.NONE)
                    .setClusterView(view(cluster.view()));
        }
        return avro.build();
    }

    private static void setOutcome(io.evenkeel.events.avro.ProbeResult.Builder avro, Outcome outcome) {
        switch (outcome) {
            case Outcome.Success() -> avro.setReason(ProbeReason.NONE);
            case Outcome.Failure(var reason, var detail) ->
                avro.setReason(AvroValues.same(ProbeReason.class, reason)).setDetail(detail);
        }
    }

    static ProbeResult decode(io.evenkeel.events.avro.ProbeResult avro) {
        var cluster = new ClusterId(avro.getCluster());
        var source = source(avro.getSource());
        var timing =
                new Timing(AvroValues.duration(avro.getLatencyMicros()), AvroValues.duration(avro.getAgeAtSendMicros()),
                        Duration.ofMillis(avro.getIntervalMillis()), AvroValues.duration(avro.getStartDelayMicros()));
        return switch (avro.getSubject()) {
            case NODE -> new NodeProbed(new NodeId(cluster, AvroValues.required("node", avro.getNode())),
                    AvroValues.required("incarnation", avro.getIncarnation()), source,
                    AvroValues.same(ProbeResult.Purpose.class, avro.getPurpose()), outcome(avro), timing);
            case NODE_REPORT -> new NodeReported(new NodeId(cluster, AvroValues.required("node", avro.getNode())),
                    AvroValues.required("incarnation", avro.getIncarnation()), source, outcome(avro), timing);
            case CLUSTER -> {
                var view = avro.getClusterView();
                if (view == null) {
                    throw new IllegalArgumentException("the result of a cluster probe must have a clusterView");
                }
                yield new ClusterProbed(cluster, source, AvroValues.same(ProbeResult.Purpose.class, avro.getPurpose()),
                        view(view), timing);
            }
            case UNKNOWN -> throw new IllegalArgumentException("subject must be NODE, NODE_REPORT or CLUSTER");
        };
    }

    static io.evenkeel.events.avro.ProbeSource source(ProbeSource source) {
        return io.evenkeel.events.avro.ProbeSource.newBuilder()
                .setVantage(source.vantage())
                .setZone(source.zone())
                .setAgent(source.agent())
                .setBootId(source.bootId())
                .setCounter(source.counter())
                .setUnreliableReason(source.unreliableReason())
                .build();
    }

    static ProbeSource source(io.evenkeel.events.avro.ProbeSource avro) {
        // Treat an empty reason as no reason. Third-party programs publish probe results too, and an empty string must
        // not mark all of their failures as unreliable.
        String unreliableReason = avro.getUnreliableReason();
        return new ProbeSource(avro.getVantage(), cut(avro.getZone()), cut(avro.getAgent()), cut(avro.getBootId()),
                avro.getCounter(),
                unreliableReason == null || unreliableReason.isEmpty() ? null : cut(unreliableReason));
    }

    private static Outcome outcome(io.evenkeel.events.avro.ProbeResult avro) {
        return avro.getReason() == ProbeReason.NONE
                ? new Outcome.Success()
                : new Outcome.Failure(AvroValues.same(FailureReason.class, avro.getReason()), cut(avro.getDetail()));
    }

    private static io.evenkeel.events.avro.ClusterView view(ClusterView view) {
        var endpoint = view.endpoint();
        return io.evenkeel.events.avro.ClusterView.newBuilder()
                .setNodesTried(view.nodesTried())
                .setNodesAnswered(view.nodesAnswered())
                .setCanary(AvroValues.same(io.evenkeel.events.avro.Proof.class, view.canary()))
                .setStatus(AvroValues.same(HealthStatus.class, view.status()))
                .setMaster(AvroValues.same(Master.class, view.master()))
                .setMembers(members(view.members()))
                .setAuthProblem(AvroValues.same(io.evenkeel.events.avro.AuthProblem.class, view.authProblem()))
                .setDetail(view.detail())
                .setSearches(view.searches().stream().map(ProbeCodec::sample).toList())
                .setProgress(AvroValues.same(io.evenkeel.events.avro.SearchProgress.class, view.progress()))
                .setEndpoint(endpoint == null ? null : endpoint.url())
                .setEndpointCanary(AvroValues.same(io.evenkeel.events.avro.Proof.class,
                        endpoint == null ? Proof.NOTHING : endpoint.canary()))
                .build();
    }

    private static @Nullable List<String> members(ClusterView.Members members) {
        return switch (members) {
            case ClusterView.Members.Listed(var nodes) -> List.copyOf(nodes);
            case ClusterView.Members.Unknown() -> null;
        };
    }

    private static ClusterView.Members members(@Nullable List<String> nodes) {
        return nodes == null ? new ClusterView.Members.Unknown() : new ClusterView.Members.Listed(new TreeSet<>(nodes));
    }

    private static ClusterView view(io.evenkeel.events.avro.ClusterView avro) {
        return new ClusterView(avro.getNodesTried(), avro.getNodesAnswered(),
                AvroValues.sameOr(Proof.NOTHING, avro.getCanary()),
                AvroValues.same(ClusterView.HealthStatus.class, avro.getStatus()),
                AvroValues.same(ClusterView.Master.class, avro.getMaster()), members(avro.getMembers()),
                AvroValues.sameOr(AuthProblem.NONE, avro.getAuthProblem()), cut(avro.getDetail()),
                avro.getEndpoint() == null
                        ? null
                        : new ClusterView.Endpoint(cut(avro.getEndpoint()),
                                AvroValues.sameOr(Proof.NOTHING, avro.getEndpointCanary())),
                avro.getSearches()
                        .stream()
                        .filter(sample -> sample.getResult() != SearchResult.UNKNOWN)
                        .map(ProbeCodec::sample)
                        .toList(),
                AvroValues.same(SearchProgress.class, avro.getProgress()));
    }

    private static io.evenkeel.events.avro.SearchSample sample(SearchSample sample) {
        return new io.evenkeel.events.avro.SearchSample(sample.url(),
                AvroValues.same(SearchResult.class, sample.result()), AvroValues.micros(sample.latency()));
    }

    private static SearchSample sample(io.evenkeel.events.avro.SearchSample avro) {
        return new SearchSample(cut(avro.getUrl()), AvroValues.same(SearchSample.Result.class, avro.getResult()),
                AvroValues.duration(avro.getLatencyMicros()));
    }
}
