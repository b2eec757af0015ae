package io.evenkeel.actions.testing;

import io.evenkeel.core.action.Command.ReplaceInstance;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.ClusterFacts.Allocation;
import io.evenkeel.core.facts.ClusterFacts.Copies;
import io.evenkeel.core.facts.ClusterFacts.Membership;
import io.evenkeel.core.facts.ClusterFacts.NodeDisk;
import io.evenkeel.core.facts.ClusterFacts.Shutdown;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.facts.NodePreflight;
import io.evenkeel.core.facts.PreflightProbe;
import io.evenkeel.core.facts.ScalingGroup;
import io.evenkeel.core.facts.ScalingInstance;
import io.evenkeel.core.facts.SearchPreflight;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.Proof;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Shows a dead node that its cluster can spare, and a healthy standby, unless a test changes it. */
public final class InMemoryPreflight implements PreflightProbe {

    private final Set<FactGroup> readable = EnumSet.allOf(FactGroup.class);
    private Membership membership =
            new Membership(new TreeSet<>(List.of("master-1", "data-2")), new TreeSet<>(List.of("master-1")));
    private Copies copies = new Copies(new TreeMap<>());
    private Allocation allocation = new Allocation(0, 0, 0, 0, ClusterView.HealthStatus.YELLOW);
    private Map<String, Shutdown> shutdowns = Map.of();
    private Map<String, NodeDisk> disks = Map.of("data-2", new NodeDisk(1, 1L << 40));
    private ScalingGroup group = ScalingGroup.complete(List.of(), List.of(), null);
    private Optional<Outcome> node =
            Optional.of(new Outcome.Failure(FailureReason.CONNECT_REFUSED, "connection refused"));
    private Optional<ClusterView> standby = Optional
            .of(new ClusterView(1, 1, Proof.SERVED, ClusterView.HealthStatus.GREEN, ClusterView.Master.SEEN, ""));
    private Optional<ClusterView> active = Optional.of(
            new ClusterView(1, 0, Proof.GONE, ClusterView.HealthStatus.UNKNOWN, ClusterView.Master.UNKNOWN, "refused"));
    private @Nullable String trouble;
    private Runnable afterCheck = () -> {};
    private int checks;

    public synchronized InMemoryPreflight membership(Membership next) {
        membership = next;
        return this;
    }

    public synchronized InMemoryPreflight copies(Copies next) {
        copies = next;
        return this;
    }

    public synchronized InMemoryPreflight allocation(Allocation next) {
        allocation = next;
        return this;
    }

    public synchronized InMemoryPreflight shutdowns(Map<String, Shutdown> next) {
        shutdowns = Map.copyOf(next);
        return this;
    }

    public synchronized InMemoryPreflight disks(Map<String, NodeDisk> next) {
        disks = Map.copyOf(next);
        return this;
    }

    /** The Auto Scaling group of the node. */
    public synchronized InMemoryPreflight group(ScalingGroup next) {
        group = next;
        return this;
    }

    /** Result of a probe of the node. */
    public synchronized InMemoryPreflight node(Outcome answer) {
        node = Optional.of(answer);
        return this;
    }

    public synchronized InMemoryPreflight standby(ClusterView view) {
        standby = Optional.of(view);
        return this;
    }

    /** The cluster that has failed. */
    public synchronized InMemoryPreflight active(ClusterView view) {
        active = Optional.of(view);
        return this;
    }

    /** From now on this group can't be read. */
    public synchronized InMemoryPreflight without(FactGroup unreadable, String why) {
        readable.remove(unreadable);
        trouble = why;
        return this;
    }

    /** From now on the node can't be probed. */
    public synchronized InMemoryPreflight withoutNode(String why) {
        node = Optional.empty();
        trouble = why;
        return this;
    }

    /** From now on nothing can be read. */
    public synchronized InMemoryPreflight blind(String why) {
        readable.clear();
        active = Optional.empty();
        standby = Optional.empty();
        return withoutNode(why);
    }

    /** Runs at the end of each check of a node, for example to change what the next one sees. */
    public synchronized InMemoryPreflight afterCheck(Runnable action) {
        afterCheck = action;
        return this;
    }

    /** Number of pre-flight checks so far. */
    public synchronized int checks() {
        return checks;
    }

    @Override
    public synchronized NodePreflight node(ReplaceInstance command, Duration timeout) {
        checks++;
        var ages = new TreeMap<FactGroup, Duration>();
        readable.forEach(read -> ages.put(read, Duration.ZERO));
        var listed = group.instances().containsKey(command.instanceId())
                ? group
                : group.with(command.instanceId(), ScalingInstance.inService(""), group.desired() + 1);
        var facts = new ClusterFacts(command.node().cluster(), "test", ages, membership, copies, allocation,
                new TreeMap<>(shutdowns), new TreeMap<>(disks),
                new TreeMap<>(Map.of(command.autoScalingGroup(), listed)));
        var seen = new NodePreflight(facts, node, trouble);
        afterCheck.run();
        return seen;
    }

    @Override
    public synchronized SearchPreflight search(ClusterId id, Duration timeout) {
        checks++;
        return new SearchPreflight(id.value().equals("standby") ? standby : active, trouble);
    }

    @Override
    public Optional<String> searchByName(ClusterId id, String name, Set<String> addresses, Duration timeout) {
        return search(id, timeout).view().filter(ClusterView::servesSearches).isPresent()
                ? Optional.empty()
                : Optional.of(name + " fails");
    }
}
