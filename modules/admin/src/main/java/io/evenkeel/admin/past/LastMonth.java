package io.evenkeel.admin.past;

import io.evenkeel.admin.log.EventLog;
import io.evenkeel.admin.log.LogRecord;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.health.event.ClusterStatus;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.whatif.DecisionSnapshot;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Computes the availability of each service over the last 30 days, and lists the incidents, traffic moves and drills of
 * that period.
 *
 * <p>
 * The first call reads the whole period. Later calls read only the new states and notifications, and reread the few
 * traffic moves and operator commands. Thread-safe. Each method may throw {@link ReadFailedException}.
 */
public final class LastMonth {

    private static final int MAX_ENTRIES = 500;
    private static final int DAYS = 30;
    private static final Duration DAY = Duration.ofDays(1);

    private final Topics topics;
    private final EventLog log;
    private final Map<TopicSpec<?>, Instant> readUpTo = new HashMap<>();
    private final Map<ClusterId, Uptime> clusters = new HashMap<>();
    private final SequencedMap<String, PastIncident> incidents = new LinkedHashMap<>();

    /**
     * The daily availability of each service, and the notable events of the last 30 days.
     *
     * @param availability by service id, the measured time and the outage time of each of 30 UTC days, ending with
     *     today
     * @param entries the incidents, approvals, traffic moves and drills, newest first, at most {@value #MAX_ENTRIES}
     */
    public record Summary(Map<String, List<Day>> availability, List<PastEntry> entries) {}

    /**
     * The availability of one service on one day.
     *
     * @param measuredSeconds excludes the time in which Evenkeel was down, or could not evaluate the active cluster
     */
    public record Day(LocalDate date, long measuredSeconds, long outageSeconds) {}

    public LastMonth(Topics topics, EventLog log) {
        this.topics = topics;
        this.log = log;
    }

    public synchronized Summary summarize(DecisionSnapshot decision, List<DrillRun> drills, Instant now) {
        var from = now.truncatedTo(ChronoUnit.DAYS).minus(DAY.multipliedBy(DAYS - 1));
        follow(topics.clusterHistory(), from.minus(Uptime.VALID_FOR), now, record -> record.event()
                .ifPresent(status -> uptime(status.cluster()).add(record.appendedAt(), status)));
        follow(topics.notifications(), from, now, this::add);
        var transitions = readAll(topics.failoverTransitions());
        var uptimes = decision.policies()
                .decision()
                .services()
                .stream()
                .map(service -> new ServiceUptime(service, decision.state().activeOrPrimary(service), transitions,
                        this::uptime))
                .toList();
        var entries = Stream
                .of(movesAndApprovals(uptimes),
                        incidents.values().stream().map(incident -> incident.toEntry(during(incident, uptimes, now))),
                        drills.stream().filter(run -> run.status() != DrillRun.Status.REFUSED).map(PastEntry::of))
                .flatMap(Function.identity())
                .filter(entry -> !Objects.requireNonNullElse(entry.endedAt(), entry.startedAt()).isBefore(from))
                .sorted(Comparator.comparing(PastEntry::happenedAt).reversed())
                .limit(MAX_ENTRIES)
                .toList();
        var availability = new TreeMap<String, List<Day>>();
        uptimes.forEach(uptime -> availability.put(uptime.service().id().value(), days(uptime, from, now)));
        return new Summary(availability, entries);
    }

    /** Returns the test searches of a cluster per minute for the last 24 hours, oldest first. */
    public List<SearchMinute> searches(String cluster, Instant now) {
        var states = new TreeMap<Instant, ClusterStatus>();
        log.readPeriod(topics.clusterHistory(), 0, now.minus(DAY).minus(Uptime.VALID_FOR), null, record -> {
            if (record.key().equals(cluster)) {
                record.event().ifPresent(status -> {
                    var from = Uptime.startOf(status, record.appendedAt(),
                            states.isEmpty() ? null : states.lastEntry().getValue());
                    states.tailMap(from).clear();
                    states.put(from, status);
                });
            }
        });
        return SearchMinute.list(states, now.minus(DAY), now);
    }

    private static List<Day> days(ServiceUptime uptime, Instant from, Instant now) {
        return Stream.iterate(from, start -> start.plus(DAY)).limit(DAYS).map(start -> {
            var total = uptime.between(start, Collections.min(List.of(start.plus(DAY), now)), _ -> true);
            return new Day(LocalDate.ofInstant(start, ZoneOffset.UTC), PastEntry.seconds(total.measured()),
                    PastEntry.seconds(total.outage()));
        }).toList();
    }

    private Stream<PastEntry> movesAndApprovals(List<ServiceUptime> services) {
        var commands = new HashMap<String, OperatorCommand>();
        var approvals = new ArrayList<Approval>();
        for (var command : readAll(topics.operatorCommands())) {
            if (command.instruction() instanceof Instruction.Switch move) {
                commands.put(move.incident(), command);
            }
            Approval.of(command).ifPresent(approvals::add);
        }
        var moves = services.stream()
                .flatMap(service -> service.moves()
                        .stream()
                        .map(move -> PastEntry.of(move, commands.get(move.incident()),
                                service.findApproval(move, approvals), service)));
        return Stream.concat(moves, approvals.stream().map(PastEntry::of));
    }

    /**
     * Returns the longest outage of any service that the incident's clusters caused. If no service uses these clusters,
     * their own outages count, on the assumption that they have clients.
     */
    private Uptime.Total during(PastIncident incident, List<ServiceUptime> services, Instant now) {
        var end = Objects.requireNonNullElse(incident.resolvedAt(), now);
        var own = clusters.keySet().stream().filter(cluster -> incident.subjects().contains(cluster.value())).toList();
        var using = services.stream().filter(each -> own.stream().anyMatch(each.service()::uses)).toList();
        var totals = using.isEmpty()
                ? own.stream().map(cluster -> uptime(cluster).between(incident.since(), end))
                : using.stream().map(service -> service.between(incident.since(), end, own::contains));
        return totals.max(Comparator.comparing(Uptime.Total::outage)).orElse(Uptime.Total.NONE);
    }

    private void add(LogRecord<Notification> record) {
        record.event()
                .filter(sent -> sent.kind().isIncident() && !sent.alerts().isEmpty())
                .filter(sent -> incidents.containsKey(sent.incident()) || !PastIncident.isRoutine(sent))
                .ifPresent(sent -> incidents.merge(sent.incident(), PastIncident.of(sent), PastIncident::followedBy));
        if (incidents.size() > MAX_ENTRIES) {
            incidents.pollFirstEntry();
        }
    }

    private Uptime uptime(ClusterId cluster) {
        return clusters.computeIfAbsent(cluster, _ -> new Uptime());
    }

    /**
     * Reads the records of a topic that are new since the last call, which may repeat the latest record of that call.
     * It reads three days at a time, so that other readers of the log are not blocked for long.
     */
    private <V> void follow(TopicSpec<V> topic, Instant from, Instant now, Consumer<LogRecord<V>> listener) {
        var step = DAY.multipliedBy(3);
        for (var start = readUpTo.getOrDefault(topic, from); !start.isAfter(now); start = start.plus(step)) {
            readUpTo.put(topic, Collections.min(List.of(start, now.minus(Uptime.VALID_FOR))));
            log.readPeriod(topic, 0, start, start.plus(step), record -> {
                listener.accept(record);
                readUpTo.put(topic, Collections.min(List.of(record.appendedAt(), now)));
            });
        }
    }

    private <V> List<V> readAll(TopicSpec<V> topic) {
        var events = new ArrayList<V>();
        log.readPeriod(topic, 0, null, null, record -> record.event().ifPresent(events::add));
        return events;
    }
}
