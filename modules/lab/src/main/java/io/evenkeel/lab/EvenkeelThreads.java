package io.evenkeel.lab;

import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.server.agent.AgentProcess;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.ShutdownSignal;
import io.evenkeel.server.run.Pipeline;
import io.evenkeel.server.writer.WriterProcess;
import io.evenkeel.server.writer.WriterSetup;
import io.evenkeel.testkit.process.LabException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Runs {@code run}, the agents and the writer as threads of the lab's own JVM, which saves the start of five JVMs. They
 * still communicate only through Kafka. They log to {@code lab.log}, and no scenario can kill one of them. Not
 * thread-safe.
 */
final class EvenkeelThreads implements EvenkeelParts, AutoCloseable {

    private static final Duration STOP_WITHIN = Duration.ofSeconds(30);

    private final EvenkeelConfig config;
    private final Path file;
    /** Ctrl-C need not wait for the parts, because the lab's files are deleted anyway. */
    private final ShutdownSignal signal = new ShutdownSignal(Duration.ZERO);
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().name("part-", 0).factory());
    private final Map<String, Future<?>> running = new LinkedHashMap<>();

    @FunctionalInterface
    private interface Part {
        void run() throws InterruptedException;
    }

    /** @param file the file that the configuration was read from */
    EvenkeelThreads(EvenkeelConfig config, Path file) {
        this.config = config;
        this.file = file;
        config.drills().useSimulatedAws();
    }

    @Override
    public void startPipeline() {
        start("the pipeline", () -> Pipeline.run(config, file, signal));
    }

    /** The agent serves no {@code /health}, because no Auto Scaling group would ask for it. */
    @Override
    public void startAgent(Vantage vantage, URI localNode) {
        start("the agent of " + vantage.name(), () -> AgentProcess.run(config, vantage, null, signal));
    }

    @Override
    public void startWriter() {
        start("the writer", () -> WriterProcess.run(config, WriterSetup.forWriter(config), signal));
    }

    private void start(String name, Part part) {
        running.put(name, threads.submit(() -> {
            part.run();
            return null;
        }));
    }

    @Override
    public void requireAlive() {
        running.forEach((name, part) -> {
            if (part.state() == Future.State.FAILED) {
                throw new LabException(name + " has failed: " + part.exceptionNow(), part.exceptionNow());
            }
            if (part.isDone()) {
                throw new LabException(name + " has stopped; see lab.log");
            }
        });
    }

    /** Waits until the parts have stopped, so that they write no file after the lab has deleted its directory. */
    @Override
    public void close() {
        signal.raise();
        threads.shutdown();
        try (signal) {
            var _ = threads.awaitTermination(STOP_WITHIN.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
