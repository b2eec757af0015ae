package io.evenkeel.server.run;

import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.core.facts.DefinitionReading;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.writer.ClusterPair;
import io.evenkeel.server.writer.WriterSetup;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically compares the index definitions, users and roles in the two clusters of each service, using the agents'
 * credentials. Each service has its own thread, so a cluster that hangs does not delay other services.
 *
 * <p>
 * If a comparison fails, it checks the known differences in the cluster that still responds, so that a repair during an
 * outage unblocks the failover.
 */
final class DefinitionWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DefinitionWatch.class);
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    /**
     * The pause after a comparison of index definitions is at least this many times as long as the comparison took. A
     * cluster with thousands of indices needs seconds to return its metadata, so it is polled less often.
     */
    private static final int REST_PER_WORK = 19;

    private final EvenkeelConfig config;
    private final Function<Service, List<DefinitionDifference>> known;
    private final Consumer<DefinitionReading> listener;
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofPlatform().name("definitions-", 0).daemon().factory());

    /**
     * Starts the threads immediately.
     *
     * @param known reads the differences that the gates know. They may be older than this process
     */
    DefinitionWatch(EvenkeelConfig config, Function<Service, List<DefinitionDifference>> known,
            Consumer<DefinitionReading> listener) {
        this.config = config;
        this.known = known;
        this.listener = listener;
        config.policies()
                .decision()
                .services()
                .stream()
                .filter(Service::checksData)
                .forEach(service -> threads.execute(() -> watch(service)));
    }

    /**
     * Compares the service's index definitions until this watch is closed. It also waits before the first comparison,
     * because the pipeline has more urgent work at startup.
     */
    private void watch(Service service) {
        try {
            Thread.sleep(INTERVAL);
            while (!threads.isShutdown()) {
                long began = System.nanoTime();
                var reading = read(service);
                if (threads.isShutdown()) {
                    return;
                }
                publish(reading);
                boolean wasCompared = reading.problem() == null;
                var rest = Duration.ofNanos(System.nanoTime() - began).multipliedBy(wasCompared ? REST_PER_WORK : 0);
                Thread.sleep(Collections.max(List.of(INTERVAL, rest)));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void publish(DefinitionReading reading) {
        try {
            listener.accept(reading);
        } catch (RuntimeException failed) {
            LOG.atDebug()
                    .setCause(failed)
                    .addKeyValue("service", reading.service())
                    .log("failed to publish the definitions");
        }
    }

    /** Compares the definitions once. The reading has a problem if that has failed. */
    private DefinitionReading read(Service service) {
        try (var clusters = connect(service)) {
            var indices = clusters.compareDefinitions(service.indexNames(), id -> config.cluster(id).indexSettings());
            var access = clusters.compareAccess(id -> config.cluster(id).indexSettings());
            return DefinitionReading.of(service.id(), indices.with(access).differences())
                    .withAccessProblem(access.problem());
        } catch (ClusterException | RuntimeException failed) {
            LOG.atDebug()
                    .setCause(failed)
                    .addKeyValue("service", service.id())
                    .log("failed to compare the definitions");
            return new DefinitionReading(service.id(), List.of(),
                    Objects.requireNonNullElse(failed.getMessage(), failed.toString()), findRepaired(service, failed));
        }
    }

    private List<String> findRepaired(Service service, Exception cause) {
        try (var clusters = connect(service)) {
            return clusters.findRepaired(known.apply(service), id -> config.cluster(id).indexSettings(), cause);
        } catch (RuntimeException failed) {
            LOG.atDebug()
                    .setCause(failed)
                    .addKeyValue("service", service.id())
                    .log("failed to check for repaired definitions");
            return List.of();
        }
    }

    private ClusterPair connect(Service service) {
        return ClusterPair.of(service.primary(), service.standby(), id -> WriterSetup.readAccess(config, id));
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
