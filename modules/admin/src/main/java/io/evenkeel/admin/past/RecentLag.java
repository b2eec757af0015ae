package io.evenkeel.admin.past;

import io.evenkeel.admin.log.EventLog;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.data.Comparisons;
import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.state.Tables;
import io.evenkeel.core.whatif.DecisionSnapshot;
import io.evenkeel.events.Topics;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes the replication lag of the last hour. It replays the readings that the DECISION application has received, so
 * it needs no store of its own. Later calls read only new records. Thread-safe.
 */
public final class RecentLag {

    private static final Duration PERIOD = Duration.ofHours(1);
    /** The log is read in steps of this length, so that its other readers are not blocked for long. */
    private static final Duration STEP = Duration.ofMinutes(5);

    private final Topics topics;
    private final EventLog log;
    private final Comparisons replayed = new Comparisons(new Tables());
    private final Map<String, NavigableMap<Instant, Long>> minutes = new HashMap<>();
    private @Nullable Instant readUpTo;

    /** The highest replication lag of a service within one minute. */
    public record Minute(Instant at, long lagSeconds) {}

    public RecentLag(Topics topics, EventLog log) {
        this.topics = topics;
        this.log = log;
    }

    /**
     * Returns the minutes of each service with replicated indices, oldest first. A minute is omitted if the lag was
     * unknown, as during an initial sync or a rewind.
     *
     * @throws io.evenkeel.admin.log.ReadFailedException if the topics cannot be read
     */
    public synchronized Map<String, List<Minute>> read(DecisionSnapshot decision) {
        var services = new HashMap<String, Service>();
        decision.policies()
                .decision()
                .services()
                .stream()
                .filter(service -> !service.replicated().isEmpty())
                .forEach(service -> services.put(service.id().value(), service));
        var from = decision.asOf().minus(PERIOD);
        if (!services.isEmpty()) {
            follow(services, decision, readUpTo == null || readUpTo.isBefore(from) ? from : readUpTo);
        }
        minutes.keySet().retainAll(services.keySet());
        var result = new TreeMap<String, List<Minute>>();
        minutes.forEach((service, lags) -> {
            lags.headMap(from).clear();
            result.put(service, lags.entrySet().stream().map(lag -> new Minute(lag.getKey(), lag.getValue())).toList());
        });
        return result;
    }

    private void follow(Map<String, Service> services, DecisionSnapshot decision, Instant from) {
        var moves = new ArrayList<FailoverTransition>();
        log.readPeriod(topics.failoverTransitions(), 0, null, null, record -> record.event().ifPresent(moves::add));
        var uptimes = new HashMap<String, ServiceUptime>();
        services.forEach((name, service) -> uptimes.put(name,
                new ServiceUptime(service, decision.state().activeOrPrimary(service), moves, _ -> new Uptime())));
        for (var start = from; start.isBefore(decision.asOf()); start = start.plus(STEP)) {
            var end = Collections.min(List.of(start.plus(STEP), decision.asOf()));
            log.readPeriod(topics.decisionInputs(), 0, start, end, record -> {
                var uptime = uptimes.get(record.key());
                if (uptime != null && record.event().orElse(null) instanceof ReplicationReading reading
                        && uptime.isReportOnPassive(reading, record.appendedAt())) {
                    add(uptime, reading, record.appendedAt());
                }
            });
            readUpTo = end;
        }
    }

    private void add(ServiceUptime uptime, ReplicationReading reading, Instant at) {
        var service = uptime.service();
        var known = replayed.replication(service, reading.cluster());
        // The lag is highest just before a new reading. After a pause of the pipeline, that value is meaningless.
        if (known.filter(last -> last.at().plus(ReplicationReading.INTERVAL.multipliedBy(2)).isAfter(at)).isPresent()) {
            sample(service, reading.cluster(), at);
        }
        // A failed reading keeps the previous report, which a traffic move has invalidated.
        if (reading.data() != null || known.filter(last -> uptime.isReportOnPassive(last.reading(), at)).isPresent()) {
            replayed.add(reading, at);
            sample(service, reading.cluster(), at);
        }
    }

    private void sample(Service service, ClusterId cluster, Instant at) {
        replayed.about(service, cluster, at)
                .replicationLag()
                .ifPresent(lag -> minutes.computeIfAbsent(service.id().value(), _ -> new TreeMap<>())
                        .merge(at.truncatedTo(ChronoUnit.MINUTES), lag.toSeconds(), Math::max));
    }
}
