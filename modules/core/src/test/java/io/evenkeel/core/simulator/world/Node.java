package io.evenkeel.core.simulator.world;

import io.evenkeel.core.cluster.Member;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Vantage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The true state of an Elasticsearch node. */
public final class Node {

    /** State of the process, independent of the network. */
    public enum Condition {
        RUNNING,
        /** The process is gone, and its host refuses connections. */
        KILLED,
        /** The process hangs: it accepts connections but never answers. */
        FROZEN,
        /** The host is gone: connections time out. */
        HOST_GONE
    }

    private final NodeId id;
    private final int zone;
    private final @Nullable String group;
    private final boolean hasInstanceId;
    private final List<Long> crashes = new ArrayList<>();
    private final Periods gone = new Periods();
    private final Periods strained = new Periods();
    private Condition process = Condition.RUNNING;
    private boolean overloaded;
    private boolean cutOff;
    private int incarnation = 1;
    private int starts = 1;
    private String lifecycleState = "InService";
    private long lifecycleSince = EventQueue.START;
    private long changedAt = EventQueue.START;
    private NodeTarget target;

    /** @param hasInstanceId false if Evenkeel knows only the ephemeral id of its process */
    Node(NodeId id, int zone, List<String> roles, @Nullable String group, boolean hasInstanceId,
            List<Vantage> vantages) {
        this.hasInstanceId = hasInstanceId;
        this.id = id;
        this.zone = zone;
        this.group = group;
        this.target = new NodeTarget(id, new Member("id-" + id.name(), id.name(), null), incarnation(),
                "http://" + id.name() + ":9200", Zones.name(zone), roles, group, vantages, NodeTarget.Phase.EXPECTED);
    }

    public NodeId id() {
        return id;
    }

    public int zone() {
        return zone;
    }

    public boolean isMaster() {
        return target.masterEligible();
    }

    public boolean holdsData() {
        return target.holdsData();
    }

    public @Nullable String group() {
        return group;
    }

    /** Id of the current EC2 instance. */
    public String instance() {
        return "i-" + id.cluster() + "-" + id.name() + "-" + incarnation;
    }

    public boolean hasInstanceId() {
        return hasInstanceId;
    }

    /** What discovery would publish now: the id of its instance, or an id that changes with each start. */
    public String incarnation() {
        return hasInstanceId ? instance() : "process-" + id.cluster() + "-" + id.name() + "-" + starts;
    }

    /** How often its process was killed on the current instance since this time, in milliseconds. */
    public long crashesSince(long time) {
        return crashes.stream().filter(at -> at >= time).count();
    }

    /** State of its instance in the Auto Scaling group, as AWS names it. */
    public String lifecycleState() {
        return lifecycleState;
    }

    /** Since when it has this state, in milliseconds. */
    public long lifecycleSince() {
        return lifecycleSince;
    }

    void lifecycleState(String next, long now) {
        lifecycleState = next;
        lifecycleSince = now;
    }

    /** As discovery published it last. Probes use this, even if it is out of date. */
    public NodeTarget target() {
        return target;
    }

    public void discovered(NodeTarget next) {
        target = next;
    }

    public Condition process() {
        return process;
    }

    public boolean isOverloaded() {
        return overloaded;
    }

    /** When its process, host or network last changed, in milliseconds. */
    public long changedAt() {
        return changedAt;
    }

    /** Whether its zone is down or cut off. */
    public boolean isCutOff() {
        return cutOff;
    }

    /** Whether it runs and its zone is reachable. */
    public boolean serves() {
        return process == Condition.RUNNING && !cutOff;
    }

    /** Periods in which it did not serve. It may only be replaced then. */
    public Periods gone() {
        return gone;
    }

    /** Periods in which it ran but rejected requests. */
    public Periods strained() {
        return strained;
    }

    /** Whether probes fail now because of the node itself. */
    public boolean isIll() {
        return !serves() || overloaded;
    }

    public void process(Condition next, long now) {
        if (process == Condition.RUNNING && next == Condition.KILLED) {
            crashes.add(now);
        } else if (next == Condition.RUNNING && (process == Condition.KILLED || process == Condition.HOST_GONE)) {
            starts++;
        }
        change(now, () -> process = next);
    }

    public void cutOff(boolean next, long now) {
        change(now, () -> cutOff = next);
    }

    public void overloaded(boolean next, long now) {
        change(now, () -> overloaded = next);
    }

    /** A new instance takes its place. */
    public void replaced(long now) {
        incarnation++;
        crashes.clear();
        overloaded(false, now);
    }

    private void change(long now, Runnable change) {
        boolean served = serves();
        boolean wasCalm = !overloaded;
        change.run();
        changedAt = now;
        note(gone, served, serves(), now);
        note(strained, wasCalm, !overloaded, now);
    }

    private static void note(Periods periods, boolean wasFine, boolean isFine, long now) {
        if (wasFine && !isFine) {
            periods.begin(now);
        } else if (!wasFine && isFine) {
            periods.end(now);
        }
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
