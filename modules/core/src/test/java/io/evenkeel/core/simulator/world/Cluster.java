package io.evenkeel.core.simulator.world;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ClusterView.HealthStatus;
import io.evenkeel.core.probe.ClusterView.Master;
import io.evenkeel.core.probe.ClusterView.Members;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.core.probe.SearchProgress;
import io.evenkeel.core.probe.SearchSample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** The true state of an Elasticsearch cluster: its nodes, and whether a search works. */
public final class Cluster {

    /** Milliseconds. Elasticsearch removes a killed node within 0.3 to 0.5 s. */
    private static final long KILLED_LISTED = 500;
    /** Milliseconds. Elasticsearch 9.2 removes a hanging node after 33 s. */
    private static final long HANGING_LISTED = 33_000;

    public static final Duration USUAL_LATENCY = Duration.ofMillis(10);

    private final ClusterId id;
    private final Set<String> restrictions = new TreeSet<>();
    private final List<Vantage> vantages;
    private final List<Node> nodes;
    private final Periods unusable = new Periods();
    private boolean canaryBroken;
    private boolean certificateUnknown;
    private boolean rejecting;
    private double errorRate;
    private Duration latency = USUAL_LATENCY;
    private BooleanSupplier congested = () -> false;
    private final SortedSet<String> shuttingDown = new TreeSet<>();
    private boolean groupSuspended;
    private boolean disksFull;
    private boolean launchFailing;
    private final Set<FactGroup> hidden = EnumSet.noneOf(FactGroup.class);
    private boolean usable = true;

    /**
     * @param mixed whether three data nodes are the master-eligible ones, instead of dedicated masters
     * @param dataNodes at least 3
     * @param onEc2 false if its nodes have neither an instance id nor an Auto Scaling group
     */
    Cluster(ClusterId id, List<Vantage> vantages, boolean mixed, int dataNodes, boolean onEc2) {
        this.id = id;
        this.vantages = vantages;
        var all = new ArrayList<Node>();
        for (int master = 0; master < (mixed ? 0 : Zones.COUNT); master++) {
            all.add(new Node(new NodeId(id, "master-" + master), master, List.of("master"), null, onEc2, vantages));
        }
        for (int data = 0; data < dataNodes; data++) {
            boolean eligible = mixed && data < Zones.COUNT;
            var roles = eligible ? List.of("data", "master") : List.of("data", "ingest");
            all.add(new Node(new NodeId(id, "data-" + data), data % Zones.COUNT, roles, onEc2 ? id + "-data" : null,
                    onEc2, vantages));
        }
        nodes = List.copyOf(all);
    }

    public ClusterId id() {
        return id;
    }

    public List<Vantage> vantages() {
        return vantages;
    }

    public List<Node> nodes() {
        return nodes;
    }

    /** Periods in which searches did not work. */
    public Periods unusable() {
        return unusable;
    }

    public boolean isCanaryBroken() {
        return canaryBroken;
    }

    public void canaryBroken(boolean broken, long now) {
        canaryBroken = broken;
        changed(now);
    }

    /** Whether its certificates were renewed by an authority that the agents do not know. Its clients do. */
    public boolean isCertificateUnknown() {
        return certificateUnknown;
    }

    public void certificateUnknown(boolean unknown) {
        certificateUnknown = unknown;
    }

    /** Whether it rejects every search with 429. Its nodes are alive, and its standby would be next. */
    public boolean isRejecting() {
        return rejecting;
    }

    public void rejecting(boolean rejects) {
        rejecting = rejects;
    }

    /** The share of its searches that fail, 0 to 1. */
    public void errorRate(double share) {
        errorRate = share;
    }

    public void latency(Duration next) {
        latency = next;
    }

    /** Of each request. */
    public Duration latency() {
        return latency;
    }

    /** While this holds, its searches time out, although its nodes complete others. */
    public void congested(BooleanSupplier condition) {
        congested = condition;
    }

    /** Whether so many searches fail or are slow that its clients notice. */
    public boolean failsClients() {
        return unusable.isNow() || rejecting || congested.getAsBoolean() || errorRate > 0
                || !latency.equals(USUAL_LATENCY);
    }

    /** One search on a node that answers. */
    public SearchSample search(Node node, Chance chance) {
        boolean fails = unusable.isNow() || rejecting || congested.getAsBoolean()
                || (errorRate > 0 && chance.happens(errorRate));
        return new SearchSample(node.target().watchedUrl(),
                fails ? SearchSample.Result.FAILED : SearchSample.Result.SERVED, latency);
    }

    /** Names of nodes with a shutdown record. */
    public SortedSet<String> shuttingDown() {
        return shuttingDown;
    }

    /** Whether a person suspended the processes of its Auto Scaling group. */
    public boolean isGroupSuspended() {
        return groupSuspended;
    }

    public void groupSuspended(boolean suspended) {
        groupSuspended = suspended;
    }

    /** Whether its Auto Scaling group cannot start instances, as during a capacity shortage. */
    public boolean isLaunchFailing() {
        return launchFailing;
    }

    public void launchFailing(boolean failing) {
        launchFailing = failing;
    }

    /** Whether the other nodes have no room for the data of one node. */
    public boolean areDisksFull() {
        return disksFull;
    }

    public void disksFull(boolean full) {
        disksFull = full;
    }

    /** Groups of facts that no agent can read. */
    public Set<FactGroup> hidden() {
        return hidden;
    }

    /** Call this after each change of a node. */
    public void changed(long now) {
        boolean next = canaryWorks(Node::serves);
        if (usable && !next) {
            unusable.begin(now);
        } else if (!usable && next) {
            unusable.end(now);
        }
        usable = next;
    }

    /** Whether it can be read and written. */
    public boolean works() {
        return hasMaster() && !unusable.isNow();
    }

    /** Clusters with an even number of nodes behave like OpenSearch, which accepts writes without a master. */
    public boolean blocksWrites() {
        return nodes.size() % 2 == 1 && !hasMaster();
    }

    public boolean hasMaster() {
        int eligible = 0;
        int serving = 0;
        for (var node : nodes) {
            if (node.isMaster()) {
                eligible++;
                serving += node.serves() ? 1 : 0;
            }
        }
        return serving > eligible / 2;
    }

    /**
     * Simplified: searches work while more than half of the data nodes serve, because each shard has a copy in two
     * zones.
     */
    private boolean canaryWorks(Predicate<Node> reachable) {
        if (canaryBroken || nodes.stream().noneMatch(reachable)) {
            return false;
        }
        return 2 * dataNodes(Node::serves) > dataNodes(_ -> true);
    }

    private int dataNodes(Predicate<Node> wanted) {
        int count = 0;
        for (var node : nodes) {
            count += node.holdsData() && wanted.test(node) ? 1 : 0;
        }
        return count;
    }

    /** Result of a cluster probe that reaches these nodes. */
    public ClusterView seenBy(Predicate<Node> reached, long now) {
        int answered = (int) nodes.stream().filter(reached).count();
        boolean master = answered > 0 && hasMaster();
        int missing = dataNodes(node -> !node.serves());
        var status = answered == 0
                ? HealthStatus.UNKNOWN
                : missing > 1 ? HealthStatus.RED : missing > 0 ? HealthStatus.YELLOW : HealthStatus.GREEN;
        var view = new ClusterView(nodes.size(), answered, canary(reached), status,
                answered == 0 ? Master.UNKNOWN : master ? Master.SEEN : Master.ABSENT,
                master ? members(now) : new Members.Unknown(), "");
        return view.canary() == Proof.SERVED && congested.getAsBoolean()
                ? view.withCanary(Proof.SILENT).with(SearchProgress.COMPLETING)
                : view;
    }

    private Proof canary(Predicate<Node> reached) {
        if (!canaryWorks(reached)) {
            return Proof.FAILED;
        }
        return rejecting ? Proof.OVERLOADED : Proof.SERVED;
    }

    private Members members(long now) {
        return new Members.Listed(listed(now));
    }

    /** Milliseconds until the master removes a node that has stopped serving. */
    static long listedFor(Node node) {
        return node.process() == Node.Condition.KILLED ? KILLED_LISTED : HANGING_LISTED;
    }

    /** Names of the nodes that the elected master lists as members. */
    public SortedSet<String> listed(long now) {
        var names = new TreeSet<String>();
        for (var node : nodes) {
            if (node.serves() || now - node.changedAt() < listedFor(node)) {
                names.add(node.id().name());
            }
        }
        return names;
    }

    @Override
    public String toString() {
        return id.toString();
    }

    /** Services whose writes Evenkeel has blocked here, and nodes that it has excluded from allocation. */
    public Set<String> restrictions() {
        return restrictions;
    }
}
