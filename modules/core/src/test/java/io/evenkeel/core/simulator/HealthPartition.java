package io.evenkeel.core.simulator;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.health.HealthOutput;
import io.evenkeel.core.health.NodeHealth;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.simulator.rule.PipelineEvent;
import io.evenkeel.core.simulator.world.EventQueue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One partition of {@code probe-results} and {@code targets}, with the state that HEALTH has committed for it. Like
 * Kafka, it commits state, offset and outputs together, and only for the current owner. The owner's memory is a
 * {@link HealthTask}.
 */
final class HealthPartition implements PipelineTask {

    private final int number;
    private final EventQueue timeline;
    private final HealthPolicy policy;
    private final PartsUnderTest parts;
    private final Consumer<PipelineEvent> events;
    private final Consumer<DecisionInput> decision;
    private final Log<HealthInput> log = new Log<>();
    private final Map<ClusterId, Map<String, Map<String, Object>>> rows = new HashMap<>();
    private long committed;
    private long clockSkew;
    private long clockJump;
    private boolean frozen;
    private @Nullable HealthTask owner;
    private @Nullable HealthTask zombie;
    private @Nullable Runnable death;

    /** @param rows changed rows by cluster, table and key; null for a row that was removed */
    record Uncommitted(Map<ClusterId, Map<String, Map<String, @Nullable Object>>> rows, List<HealthOutput> outputs) {
        Uncommitted() {
            this(new HashMap<>(), new ArrayList<>());
        }

        void clear() {
            rows.clear();
            outputs.clear();
        }
    }

    HealthPartition(int number, EventQueue timeline, HealthPolicy policy, PartsUnderTest parts,
            Consumer<PipelineEvent> events, Consumer<DecisionInput> decision) {
        this.number = number;
        this.timeline = timeline;
        this.policy = policy;
        this.parts = parts;
        this.events = events;
        this.decision = decision;
    }

    /** Name of this partition as a source of copies for DECISION. */
    static String source(int number) {
        return "health-" + number;
    }

    HealthPolicy policy() {
        return policy;
    }

    /** @param millis how far its broker's clock is ahead; may be negative */
    void clockSkew(long millis) {
        clockSkew = millis;
    }

    /** @param millis in addition to the skew */
    void clockJump(long millis) {
        clockJump = millis;
    }

    /** Time of the broker that leads the partition. */
    Instant brokerTime() {
        return Instant.ofEpochMilli(timeline.now() + clockSkew + clockJump);
    }

    void append(ProbeResult result) {
        append(new HealthInput.Probed(parts.received(result)));
    }

    void append(NodeTarget target) {
        append(new HealthInput.NodeExpected(target));
    }

    void append(HealthInput input) {
        log.append(brokerTime().toEpochMilli(), input, committed);
        var task = owner;
        if (task != null && !frozen) {
            task.readOn();
        }
    }

    Log<HealthInput> log() {
        return log;
    }

    long committed() {
        return committed;
    }

    /** Committed rows by cluster, table and key. */
    Map<ClusterId, Map<String, Map<String, Object>>> rows() {
        return rows;
    }

    /** Returns whether the transaction was committed. If not, the task must stop. */
    boolean commit(HealthTask task, Uncommitted work, long position) {
        if (task != owner && parts.fencesZombies()) {
            return false;
        }
        var dies = death;
        if (dies != null && !work.outputs().isEmpty()) {
            death = null;
            dies.run();
            return false;
        }
        committed = position;
        work.rows()
                .forEach((cluster, tables) -> tables
                        .forEach((table, changed) -> changed.forEach((key, row) -> store(cluster, table, key, row))));
        parts.published(work.outputs()).forEach(this::publish);
        work.rows()
                .values()
                .stream()
                .flatMap(tables -> tables.values().stream())
                .flatMap(changed -> changed.values().stream())
                .forEach(row -> {
                    if (row instanceof NodeHealth node) {
                        events.accept(new PipelineEvent.NodeStored(node));
                    }
                });
        work.clear();
        return true;
    }

    /** Reports the progress of HEALTH after a tick. */
    void reportProgress(Instant time) {
        decision.accept(new DecisionInput.HealthProgressed(new HealthProgress(number, time)));
    }

    private void store(ClusterId cluster, String table, String key, @Nullable Object row) {
        var kept = rows.computeIfAbsent(cluster, _ -> new HashMap<>()).computeIfAbsent(table, _ -> new HashMap<>());
        if (row == null) {
            kept.remove(key);
        } else {
            kept.put(key, row);
        }
    }

    private void publish(HealthOutput output) {
        switch (output) {
            case HealthOutput.NodeChanged(var transition) -> {
                timeline.note(transition.node() + " " + transition.from() + " -> " + transition.to() + ": "
                        + transition.reason());
                events.accept(new PipelineEvent.NodeMoved(transition));
                decision.accept(new DecisionInput.NodeChanged(transition));
            }
            case HealthOutput.ClusterChanged(var transition) -> {
                timeline.note(transition.cluster() + " " + transition.from() + " -> " + transition.to() + ": "
                        + transition.reason());
                events.accept(new PipelineEvent.ClusterMoved(transition));
                decision.accept(new DecisionInput.ClusterChanged(transition));
            }
            case HealthOutput.VantageChanged(var transition) -> {
                timeline.note(transition.cluster() + " " + transition.vantage().name() + " -> " + transition.to());
                decision.accept(new DecisionInput.VantageChanged(transition));
            }
        }
    }

    @Override
    public void start() {
        frozen = false;
        var task = new HealthTask(this);
        owner = task;
        task.readOn();
    }

    @Override
    public void stop() {
        if (frozen) {
            zombie = owner;
        }
        owner = null;
        frozen = false;
    }

    @Override
    public void freeze() {
        frozen = true;
    }

    @Override
    public void thaw() {
        frozen = false;
        var task = owner;
        if (task != null) {
            task.readOn();
        }
    }

    @Override
    public void wakeAsZombie() {
        var task = zombie;
        zombie = null;
        if (task != null) {
            task.readOn();
            task.commit();
        }
    }

    @Override
    public void dieBeforeCommit(Runnable dying) {
        death = dying;
    }
}
