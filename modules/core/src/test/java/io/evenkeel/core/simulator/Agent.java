package io.evenkeel.core.simulator;

import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.simulator.world.World;
import io.evenkeel.core.simulator.world.Zones;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The agent of one vantage. Like the real one, it publishes ages instead of wall clock times, so a wrong wall clock has
 * no effect. A model of the probe module's Reporter, Pauses and IsolationDetector.
 */
final class Agent {

    /** As HealthDefaults.MAX_LATENESS: after a longer pause, results are not trusted. Milliseconds. */
    private static final long MAX_PAUSE = 2_000;
    private static final int UNRELIABLE_AT_LEAST = 2;

    private final World world;
    private final int number;
    private final Vantage vantage;
    private final List<Runnable> afterPause = new ArrayList<>();
    private final byte[] newest;
    private final int[] groups;
    private final int[] seenOfGroup;
    private final int[] failingOfGroup;
    private int seen;
    private int failing;
    private String bootId = "";
    private int boot;
    private boolean running;
    private boolean paused;
    private boolean starved;
    private boolean mute;
    private boolean noNames;
    private boolean trustsNobody;
    private long pausedFor;
    private FailureListener failures = (_, _) -> {};

    /** Is called when a target starts or stops failing. */
    interface FailureListener {
        void changed(int target, boolean fails);
    }

    /**
     * @param number of its vantage and its zone
     * @param groups number of the cluster of each target; an agent that loses one cluster may still reach the others
     */
    Agent(World world, int number, int[] groups) {
        this.world = world;
        this.number = number;
        this.vantage = Zones.vantages(Zones.COUNT).get(number);
        this.groups = groups;
        this.newest = new byte[groups.length];
        this.seenOfGroup = new int[world.clusters().size()];
        this.failingOfGroup = new int[world.clusters().size()];
    }

    World world() {
        return world;
    }

    int number() {
        return number;
    }

    boolean isRunning() {
        return running;
    }

    boolean isPaused() {
        return paused;
    }

    /** Whether it gets too little CPU: probes start late and time out. */
    boolean isStarved() {
        return starved;
    }

    int boot() {
        return boot;
    }

    void start() {
        boot++;
        bootId = vantage.name() + "#" + boot;
        running = true;
        paused = false;
        afterPause.clear();
        for (int target = 0; target < newest.length; target++) {
            if (newest[target] == 2) {
                failures.changed(target, false);
            }
        }
        Arrays.fill(newest, (byte) 0);
        Arrays.fill(seenOfGroup, 0);
        Arrays.fill(failingOfGroup, 0);
        seen = 0;
        failing = 0;
        world.timeline().note("agent " + bootId + " starts");
    }

    private void troubled(String what, long millis, Runnable end) {
        world.timeline().note("agent " + bootId + " " + what + " for " + millis + " ms");
        world.network().troubled(number).begin(world.now());
        world.timeline().in(millis, () -> {
            end.run();
            world.network().troubled(number).end(world.now());
        });
    }

    /** Its memory is lost. The next process has another boot id. */
    void crash(long millis) {
        if (running) {
            running = false;
            paused = false;
            troubled("is dead", millis, this::start);
        }
    }

    void pause(long millis) {
        if (running && !paused) {
            int begun = boot;
            paused = true;
            troubled("is paused", millis, () -> {
                if (running && boot == begun) {
                    resume(millis);
                }
            });
        }
    }

    private void resume(long millis) {
        paused = false;
        pausedFor = millis;
        var tasks = List.copyOf(afterPause);
        afterPause.clear();
        tasks.forEach(task -> world.timeline().in(world.chance().between(0, 300), task));
        world.timeline().in(400, () -> pausedFor = 0);
    }

    void starve(long millis) {
        if (!starved) {
            starved = true;
            troubled("is starved", millis, () -> starved = false);
        }
    }

    /** It can't reach Kafka. Its results are dropped, not sent late. */
    void mute(long millis) {
        if (!mute) {
            mute = true;
            troubled("does not reach Kafka", millis, () -> mute = false);
        }
    }

    /** It has lost its DNS server or its route. */
    void loseNames(long millis) {
        if (!noNames) {
            noNames = true;
            troubled("resolves no name", millis, () -> noNames = false);
        }
    }

    boolean hasNoNames() {
        return noNames;
    }

    /** It has lost its trust store. */
    void loseTrust(long millis) {
        if (!trustsNobody) {
            trustsNobody = true;
            troubled("trusts no certificate", millis, () -> trustsNobody = false);
        }
    }

    boolean trustsNobody() {
        return trustsNobody;
    }

    void onFailures(FailureListener listener) {
        failures = listener;
    }

    void onResume(Runnable task) {
        afterPause.add(task);
    }

    /** Records a result for {@link #unreliableReason}. */
    void probed(int target, boolean dead) {
        int group = groups[target];
        byte before = newest[target];
        seen += before == 0 ? 1 : 0;
        seenOfGroup[group] += before == 0 ? 1 : 0;
        int change = (dead ? 1 : 0) - (before == 2 ? 1 : 0);
        failing += change;
        failingOfGroup[group] += change;
        newest[target] = (byte) (dead ? 2 : 1);
        if (change != 0) {
            failures.changed(target, dead);
        }
    }

    /** No node of this cluster has answered. That replaces their older results. */
    void silent(int cluster) {
        for (int target = 0; target < groups.length; target++) {
            if (groups[target] == cluster && newest[target] == 1) {
                probed(target, true);
            }
        }
    }

    /** Why this agent does not trust its result; null when it does. See the probe module's IsolationDetector. */
    @Nullable
    String unreliableReason(int target, boolean healthy) {
        if (pausedFor > MAX_PAUSE) {
            return String.format(Locale.ROOT, "was stopped for %.1f s", pausedFor / 1_000.0);
        }
        int unrelated = seen - seenOfGroup[groups[target]];
        return !healthy && failing == seen && unrelated >= UNRELIABLE_AT_LEAST
                ? unrelated + " of " + unrelated + " targets of other clusters fail"
                : null;
    }

    ProbeSource source(long counter, @Nullable String unreliableReason) {
        return new ProbeSource(vantage.name(), vantage.zone(), "agent-" + number, bootId, counter, unreliableReason);
    }

    /** Sends a result: on time or late, once or twice, or never. */
    void send(HealthPartition partition, LongFunction<ProbeResult> withAge) {
        send(age -> partition.append(withAge.apply(age)));
    }

    /** @param append takes the record's age in milliseconds */
    void send(LongConsumer append) {
        if (mute) {
            return;
        }
        int fate = world.chance().below(1_000);
        if (fate < 4) {
            long age = world.chance().between(100, 9_500);
            world.timeline().in(age, () -> append.accept(age));
            return;
        }
        if (fate < 6) {
            world.timeline().in(world.chance().between(1, 2_000), () -> append.accept(0));
            return;
        }
        append.accept(0);
        if (fate < 10) {
            world.timeline().in(world.chance().between(1, 20_000), () -> append.accept(0));
        }
    }
}
