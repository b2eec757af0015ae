package io.evenkeel.testkit.aws;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Launches and terminates instances until each group has its desired size. It checks the groups ten times a second. */
final class AutoScalingReconciler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AutoScalingReconciler.class);
    private static final Duration PERIOD = Duration.ofMillis(100);

    private final AutoScalingState groups;
    private final InstanceLauncher launcher;
    private final Consumer<String> listener;
    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
    private final Thread loop;
    private volatile boolean closed;

    AutoScalingReconciler(AutoScalingState groups, InstanceLauncher launcher, Consumer<String> listener) {
        this.groups = groups;
        this.launcher = launcher;
        this.listener = listener;
        this.loop = Thread.ofVirtual().name("lab-auto-scaling").unstarted(this::run);
    }

    void start() {
        loop.start();
    }

    /** Interrupts launches and terminations. The lab ends the instances. */
    @Override
    public void close() {
        closed = true;
        loop.interrupt();
        workers.shutdownNow();
    }

    private void run() {
        try {
            while (!closed) {
                for (var work : groups.dueWork()) {
                    workers.execute(() -> carryOut(work));
                }
                Thread.sleep(PERIOD);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void carryOut(ScalingWork work) {
        var instance = work.instance();
        try {
            switch (work) {
                case ScalingWork.Launch launch -> {
                    launcher.launch(instance.id(), instance.groupName(), instance.availabilityZone());
                    groups.launched(launch);
                    report("launched", instance);
                }
                case ScalingWork.Terminate terminate -> {
                    report("terminating", instance);
                    launcher.terminate(instance.id());
                    groups.terminated(terminate);
                    report("terminated", instance);
                }
            }
        } catch (RuntimeException e) {
            if (!closed) {
                LOG.atWarn()
                        .addKeyValue("instance", instance.id())
                        .addKeyValue("error", e.toString())
                        .log("scaling activity failed, will be retried");
                groups.failed(work, String.valueOf(e.getMessage()));
                report("activity failed (" + e.getMessage() + ") for", instance);
            }
        }
    }

    private void report(String what, AutoScalingInstance instance) {
        listener.accept("autoscaling: " + what + " " + instance.id() + " of " + instance.groupName() + " in "
                + instance.availabilityZone());
    }
}
