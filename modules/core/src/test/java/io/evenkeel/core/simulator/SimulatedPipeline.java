package io.evenkeel.core.simulator;

import io.evenkeel.core.simulator.world.World;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Two instances of {@code evenkeel run}. They share the tasks of HEALTH, DECISION and ALERT, and publish ticks. */
final class SimulatedPipeline {

    private static final int INSTANCES = 2;
    /** Session timeout of the Streams applications. Milliseconds. */
    private static final long SESSION = 6_000;
    /** Longest time from the session timeout until another instance has taken over. Milliseconds. */
    private static final long TAKE_OVER = 2_500;

    private final World world;
    private final List<PipelineTask> tasks;
    private final int[] owners;
    private final boolean[] orphaned;
    private final State[] states = new State[INSTANCES];
    private final int[] runs = new int[INSTANCES];

    private enum State {
        RUNNING, PAUSED, DEAD
    }

    SimulatedPipeline(World world, List<PipelineTask> tasks) {
        this.world = world;
        this.tasks = List.copyOf(tasks);
        this.owners = new int[tasks.size()];
        this.orphaned = new boolean[tasks.size()];
    }

    void start() {
        for (int task = 0; task < owners.length; task++) {
            owners[task] = task % INSTANCES;
        }
        Arrays.fill(states, State.RUNNING);
        tasks.forEach(PipelineTask::start);
    }

    /** Whether any instance runs and publishes ticks. */
    boolean ticks() {
        return present().size() > 0;
    }

    private List<Integer> present() {
        var present = new ArrayList<Integer>();
        for (int instance = 0; instance < INSTANCES; instance++) {
            if (states[instance] == State.RUNNING) {
                present.add(instance);
            }
        }
        return present;
    }

    List<PipelineTask> tasks() {
        return tasks;
    }

    /** An instance dies. Its memory and uncommitted work are lost. */
    void crash(int instance) {
        if (states[instance] == State.DEAD) {
            return;
        }
        world.timeline().note("pipeline " + instance + " dies");
        states[instance] = State.DEAD;
        int run = ++runs[instance];
        for (int task = 0; task < owners.length; task++) {
            if (owners[task] == instance) {
                tasks.get(task).stop();
                orphaned[task] = true;
            }
        }
        world.timeline().in(SESSION + world.chance().between(0, TAKE_OVER), () -> giveAway(instance, run));
        world.timeline().in(world.chance().between(5_000, 90_000), () -> restart(instance, run));
    }

    private void giveAway(int instance, int run) {
        if (runs[instance] == run) {
            assign();
        }
    }

    private void restart(int instance, int run) {
        if (runs[instance] == run) {
            world.timeline().note("pipeline " + instance + " starts");
            states[instance] = State.RUNNING;
            assign();
        }
    }

    /** Moves the tasks of dead instances to running ones. */
    private void assign() {
        var present = present();
        for (int task = 0; task < owners.length && !present.isEmpty(); task++) {
            if (orphaned[task]) {
                orphaned[task] = false;
                owners[task] = present.get(task % present.size());
                tasks.get(task).start();
            }
        }
    }

    /** An instance pauses. After more than the session timeout it continues as a zombie. */
    void pause(int instance, long millis) {
        if (states[instance] != State.RUNNING) {
            return;
        }
        world.timeline().note("pipeline " + instance + " is paused for " + millis + " ms");
        states[instance] = State.PAUSED;
        int run = ++runs[instance];
        forOwned(instance, PipelineTask::freeze);
        var taken = new ArrayList<PipelineTask>();
        world.timeline().in(SESSION + world.chance().between(0, TAKE_OVER), () -> {
            if (runs[instance] == run && states[instance] == State.PAUSED) {
                taken.addAll(takeOver(instance));
            }
        });
        world.timeline().in(millis, () -> {
            if (runs[instance] == run && states[instance] == State.PAUSED) {
                world.timeline().note("pipeline " + instance + " continues");
                states[instance] = State.RUNNING;
                taken.forEach(PipelineTask::wakeAsZombie);
                forOwned(instance, PipelineTask::thaw);
                assign();
            }
        });
    }

    private List<PipelineTask> takeOver(int instance) {
        var present = present();
        var taken = new ArrayList<PipelineTask>();
        for (int task = 0; task < owners.length && !present.isEmpty(); task++) {
            if (owners[task] == instance) {
                var moved = tasks.get(task);
                moved.stop();
                owners[task] = present.get(task % present.size());
                moved.start();
                taken.add(moved);
            }
        }
        return taken;
    }

    private void forOwned(int instance, Consumer<PipelineTask> change) {
        for (int task = 0; task < owners.length; task++) {
            if (owners[task] == instance) {
                change.accept(tasks.get(task));
            }
        }
    }

    /** Tasks move between running instances. */
    void rebalance() {
        if (present().size() < INSTANCES) {
            return;
        }
        world.timeline().note("pipeline rebalances");
        for (int task = 0; task < owners.length; task++) {
            tasks.get(task).stop();
            owners[task] = INSTANCES - 1 - owners[task];
            tasks.get(task).start();
        }
    }

    /** The owner of a task dies right before its next commit that has outputs. */
    void crashBeforeCommit(int task) {
        tasks.get(task).dieBeforeCommit(() -> crash(owners[task]));
    }

    int instances() {
        return INSTANCES;
    }
}
