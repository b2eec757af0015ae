package io.evenkeel.probe;

import io.evenkeel.probe.reliability.IsolationDetector;
import io.evenkeel.probe.reliability.Reference;
import io.evenkeel.probe.schedule.ProbeSchedule;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes the configured references, at the shortest probe interval of any cluster. References are addresses outside all
 * clusters, which help the agent to detect that it has lost its own network connection.
 */
final class ReferenceProbes implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReferenceProbes.class);

    private final AgentSettings settings;
    private final IsolationDetector isolation;
    private final Reference reference = new Reference();

    ReferenceProbes(AgentSettings settings, IsolationDetector isolation) {
        this.settings = settings;
        this.isolation = isolation;
    }

    void start(ProbeSchedule schedule) {
        if (settings.clusters().size() < 2 && settings.references().size() < IsolationDetector.AT_LEAST) {
            LOG.atInfo()
                    .setMessage(
                            "agent can't detect that it is cut off itself: it needs a second cluster or agent.references")
                    .addKeyValue("clusters", settings.clusters().size())
                    .addKeyValue("references", settings.references())
                    .log();
        }
        settings.clusters()
                .stream()
                .map(ClusterSettings::pace)
                .min(Comparator.comparing(ProbePace::clusterInterval))
                .ifPresent(pace -> settings.references()
                        .forEach(address -> schedule.put(address.toString(), pace.clusterInterval(),
                                _ -> probe(address, pace))));
    }

    @Override
    public void close() {
        reference.close();
    }

    private void probe(URI address, ProbePace pace) {
        Duration timeout = pace.timeout();
        boolean reachable = reference.isReachable(address, timeout);
        LOG.atDebug()
                .setMessage("reference probed")
                .addKeyValue("reference", address)
                .addKeyValue("reachable", reachable)
                .log();
        isolation.record(address.toString(), null, !reachable, pace.interval(), System.nanoTime());
    }
}
