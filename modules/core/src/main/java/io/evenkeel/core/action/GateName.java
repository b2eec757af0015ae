package io.evenkeel.core.action;

import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/**
 * The names of all gates, which are the safety checks before an action. docs/understand/how-it-works.md explains each
 * gate under its label.
 */
public enum GateName {
    RULE_ERROR("Evenkeel must have had no internal error for this cluster"),
    CIRCUIT_BREAKER("The circuit breaker, which stops all replacements after too many failures, must not have tripped"),
    HOLD("There must be no hold on this subject"),
    EVIDENCE("The failure must still be present"),
    FAILURE_CLASS("The kind of failure must prove that the node is dead"),
    VOTES("A majority of the vantage points must see the failure"),
    WITNESS("A network partition between Regions must not explain the failure"),
    INPUT_LAG("Evenkeel must have evaluated the newest probe results"),
    ROLE("The roles of the node must allow a replacement"),
    GROUP("The node must belong to an Auto Scaling group"),
    MASTER_QUORUM("Enough master-eligible nodes must be up to elect a master"),
    ZONE("The zone of the node must not fail as a whole"),
    STORM("Only a few nodes of the cluster may fail at the same time"),
    CLUSTER_STATE("The cluster must work"),
    OTHER_DATA_NODES("All other data nodes must be up"),
    IN_FLIGHT("No other replacement may be in progress in the cluster"),
    AT_ONCE("Concurrent replacements across all clusters must not exceed the limit"),
    PER_ZONE("Concurrent replacements in the zone must not exceed the limit"),
    PER_HOUR("Replacements per hour in the cluster must not exceed the limit"),
    FOREIGN_OPERATION("No other tool may work on the cluster or its Auto Scaling group"),
    MEMBERSHIP("The elected master must no longer list the node"),
    VOTING_CONFIGURATION("The node must not vote in master elections"),
    INSTANCE("The instance must be in service, and run no node that is still needed"),
    CAPACITY("Each Auto Scaling group must have its desired capacity"),
    LAST_COPY("Each shard must have a copy on another instance"),
    ALLOCATION("Elasticsearch must have stopped waiting for the node"),
    DISK_HEADROOM("The other nodes must have room for the data of the node"),
    REBUILD("The cluster must have rebuilt the shards of an instance that may come back"),
    SERVICE("Evenkeel must know the service, and where its traffic goes"),
    ACTIVE_CLUSTER("The active cluster must be the expected one, and no other switch may be in progress"),
    STANDBY("The cluster that gets the traffic must have been healthy for a while"),
    CATCH_UP("The cluster that gets the traffic must have the data"),
    FOLLOWER("The cluster that gets the traffic must accept writes, except in a failover"),
    WRITE_ATTEMPTS("No application may still try to write to the cluster whose write block is removed"),
    ATTEMPTS("An attempt must be left, and the pause since the last attempt must be over"),
    REPLACE_AFTER("The node must have failed for longer than a restart takes"),
    REPLACE_COOL_DOWN("The last replacement in the cluster must be long enough ago"),
    FAIL_OVER_AFTER("The cluster must have failed for longer than a restart takes"),
    FAIL_OVER_COOL_DOWN("The last failover must be long enough ago"),
    APPROVAL("A person must approve the action, if the configuration requires that"),
    ARMED("The dry run must have ended for this subject, and no override may disarm it"),
    DEADLINE("The decision to act must be recent"),
    UNKNOWN("Only a newer version of Evenkeel knows this gate");

    private final String rule;

    GateName(String rule) {
        this.rule = rule;
    }

    /** Returns one sentence that says what must be true for the gate to pass. */
    public String rule() {
        return rule;
    }

    /** Returns the gate with this label, or empty if there is none. */
    public static Optional<GateName> parse(String label) {
        return Arrays.stream(values()).filter(gate -> gate.label().equals(label)).findFirst();
    }

    /** Returns the name in events and on the command line, such as {@code replace-after}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether this is the gate that blocks while Evenkeel is in dry run. */
    public boolean isDryRun() {
        return this == ARMED;
    }

    @Override
    public String toString() {
        return label();
    }

    /**
     * Returns whether this gate only waits for the approval that the policy requires anyway. That approval also
     * overrides {@code witness}.
     *
     * @param pending all gates that have not passed
     */
    public boolean awaitsApproval(Collection<GateName> pending) {
        return (this == APPROVAL || this == WITNESS) && pending.contains(APPROVAL);
    }
}
