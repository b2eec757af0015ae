package io.evenkeel.server.doctor;

import io.evenkeel.admin.FleetView;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.FailoverCheck;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.policy.Quorum;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.Plural;
import io.evenkeel.core.text.ReportTimes;
import io.evenkeel.events.Topics;
import io.evenkeel.server.config.EvenkeelConfig;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the pipeline and the agents are running, that services could fail over, and which overrides are active.
 */
public record PipelineChecks(EvenkeelConfig config, Topics topics, KafkaAccess kafka) {

    private static final Duration FRESH = Duration.ofSeconds(15);
    private static final Duration FORGOTTEN = Duration.ofDays(1);
    private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(5);
    private static final Duration TWO_TICKS = Duration.ofSeconds(2);
    private static final Duration NEXT_TICK_WITHIN = Duration.ofSeconds(4);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final String START = "evenkeel run --config FILE";

    List<Finding> pipeline(InstantSource clock) throws InterruptedException, ExecutionException {
        var findings = new ArrayList<Finding>();
        try (var admin = kafka.openAdmin(); var session = kafka.openSession()) {
            session.fleet()
                    .start()
                    .ifPresent(start -> findings.add(Finding.warning(start.title(),
                            "check again in a minute. If nothing has changed, read its log")));
            var firstTick = session.fleet().newestInputAt();
            // Each pipeline process has one stream thread in HEALTH, so the members of its consumer group count the
            // processes.
            var members = members(admin, topics.prefix() + "health");
            var hosts = members.stream().map(member -> member.host().replaceFirst("^/", "")).distinct().toList();
            findings.add(Finding.failed("the pipeline is not running", orRestart(START)).when(members.isEmpty()));
            findings.add(Finding
                    .warning("only one 'evenkeel run' is running, on " + String.join("", hosts)
                            + ": if it dies, nothing acts", "on another host: " + START)
                    .when(members.size() == 1 && config.standalone().isEmpty()));
            var ahead = ahead(session.fleet(), clock);
            findings.add(
                    Finding.warning("the clocks of this host and of Kafka differ by " + ahead.abs().toSeconds() + " s",
                            "on the host whose clock is wrong: sudo chronyc makestep").when(!ahead.isZero()));
            var now = clock.instant().minus(ahead);
            findings.add(progress(session.fleet().progress(), now));
            var pages = session.fleet()
                    .rankedAlerts()
                    .stream()
                    .filter(firing -> firing.suppressed() == null && firing.alert().severity() == Alert.Severity.PAGE)
                    .map(firing -> firing.alert().title());
            Stream.concat(session.fleet().obstacles().stream(), pages)
                    .distinct()
                    .forEach(obstacle -> findings
                            .add(Finding.failed(obstacle, CommandLine.of(new Remedy.ListAlerts()))));
            findings.add(Finding
                    .failed("the pipeline has not written to Kafka for " + NEXT_TICK_WITHIN.toSeconds()
                            + " s: it is dead or frozen", orRestart(START))
                    .when(!members.isEmpty() && !ticksAfter(firstTick, session.fleet())));
        }
        return findings;
    }

    /** Returns the fix for a missing component. In a standalone process, components cannot be started separately. */
    private String orRestart(String fix) {
        return config.standalone().isEmpty()
                ? fix
                : "wait a minute if it has just started. Otherwise: sudo systemctl restart evenkeel-standalone";
    }

    /**
     * Returns whether the pipeline publishes a new tick within a few seconds. Kafka lists a killed process as a group
     * member until its session expires, so only a new record proves that a process is alive.
     */
    private static boolean ticksAfter(Optional<Instant> tick, FleetView fleet) throws InterruptedException {
        long end = System.nanoTime() + NEXT_TICK_WITHIN.toNanos();
        while (fleet.newestInputAt().equals(tick)) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            Thread.sleep(POLL);
        }
        return true;
    }

    /**
     * Returns how far the clock of this host is ahead of Kafka's, or zero if they agree. Each pipeline process
     * publishes a record every second, and Kafka timestamps it.
     */
    private Duration ahead(FleetView fleet, InstantSource clock) throws InterruptedException {
        var newest = fleet.newestInputAt();
        // Read the clock after the topic, because connecting to Kafka can take longer than the tolerance.
        var now = clock.instant();
        var ahead = Duration.between(newest.orElse(now), now);
        if (ahead.abs().compareTo(CLOCK_TOLERANCE) < 0) {
            return Duration.ZERO;
        }
        Thread.sleep(TWO_TICKS);
        // Without a newer record, the clock may be correct and the pipeline may simply be down.
        return fleet.newestInputAt().equals(newest) ? Duration.ZERO : ahead;
    }

    /** Runs the check of {@code status --failover} for each service in the current policy. */
    List<Finding> failovers() {
        try (var session = kafka.openSession()) {
            return failovers(session.fleet());
        }
    }

    public static List<Finding> failovers(FleetView fleet) {
        var present = fleet.decision();
        var findings = new ArrayList<>(List.of(Finding.OK));
        present.policies()
                .decision()
                .services()
                .stream()
                .map(present.failovers())
                .forEach(check -> findings.addAll(failover(check)));
        return findings;
    }

    /**
     * Returns a finding for every reason why the service could not fail over, so that the operator does not discover
     * them one fix at a time. A dry run is only a warning, and an approval is no obstacle, because both are deliberate.
     */
    private static List<Finding> failover(FailoverCheck check) {
        String service = check.service().id().value();
        if (check.needsOnlyApproval()) {
            return List.of(Finding.ok(service + " fails over after your approval"));
        }
        String no = service + " could not fail over now: ";
        String fix = CommandLine.of(new Remedy.CheckFailover(new ServiceId(service)));
        var gates = check.obstacles()
                .stream()
                .map(gate -> new Finding(gate.gate().isDryRun() ? Finding.Level.WARNING : Finding.Level.FAILED,
                        no + gate.gate() + ": " + gate.detail(),
                        gate.blocks()
                                ? fix
                                : "this ends by itself, and is normal in the first two minutes after a start. "
                                        + "Check again with: " + fix));
        var all = Stream.concat(check.problems().stream().map(text -> Finding.failed(no + text, fix)), gates).toList();
        return all.isEmpty() && !check.isYes() ? List.of(Finding.failed(no + check.decision().reason(), fix)) : all;
    }

    /** Finds the clusters whose facts no agent reads, as happens if only programs of other teams probe them. */
    List<Finding> facts() {
        try (var session = kafka.openSession()) {
            return facts(session.fleet());
        }
    }

    public static List<Finding> facts(FleetView fleet) {
        var present = fleet.decision();
        var findings = new ArrayList<>(List.of(Finding.OK));
        // Agents read facts from nodes, so a cluster that has only an endpoint never has any.
        var clusters = fleet.nodeTargets().stream().filter(NodeTarget::isWatched).map(node -> node.node().cluster());
        for (var cluster : clusters.distinct().toList()) {
            var known = present.state().facts(cluster);
            if (!known.isAnyFresh(present.asOf())) {
                var problems = known.facts().problems();
                String problem =
                        problems.isEmpty() ? "" : ". The last attempt failed: " + problems.firstEntry().getValue();
                findings.add(Finding.warning(
                        "no agent reads the facts of " + cluster + ", such as its members and shards. Evenkeel needs "
                                + "them to replace a node safely" + problem,
                        "this is normal while the cluster is down, and in the first minute after a start. "
                                + "Otherwise, for at least one vantage: evenkeel agent --config FILE --vantage NAME"));
            }
        }
        return findings;
    }

    /** Checks the latest delivery of each channel. */
    List<Finding> deliveries(Instant now) {
        var channels = config.alerts().channels().keySet();
        try (var session = kafka.openSession()) {
            var newest = session.history().lastDeliveries(channels);
            return channels.stream().map(name -> delivery(name, newest.get(name), now)).toList();
        }
    }

    private static Finding delivery(String channel, @Nullable Delivery newest, Instant now) {
        String test = CommandLine.of(new Remedy.TestChannel(channel));
        if (newest == null) {
            return new Finding(Finding.Level.SKIPPED,
                    "channel " + channel + " has delivered no alert yet. Test messages do not count", test);
        }
        String when = ReportTimes.relative(newest.at(), now);
        return switch (newest.outcome()) {
            case DELIVERED, SUPERSEDED, EXPIRED -> Finding.ok(channel + " delivered " + when);
            case FAILING, HANDED_OVER, REJECTED ->
                Finding.failed("channel " + channel + " failed " + when + ": " + newest.detail(), test);
        };
    }

    private static Finding progress(List<HealthProgress> partitions, Instant now) {
        long late = partitions.stream().filter(each -> each.evaluatedUpTo().isBefore(now.minus(FRESH))).count()
                + Topics.SPREAD - partitions.size();
        return Finding.failed(
                late + " of " + Topics.SPREAD + " partitions were not evaluated in the last " + FRESH.toSeconds()
                        + " s: failures there go unnoticed",
                "this is normal while Evenkeel starts. Otherwise, on its host: " + "curl http://127.0.0.1:9464/ready")
                .when(late > 0);
    }

    /** Finds the data nodes that Evenkeel could never replace, in clusters that have Auto Scaling groups. */
    List<Finding> replacements() {
        var findings = new ArrayList<>(List.of(Finding.OK));
        try (var session = kafka.openSession()) {
            var targets = session.fleet().nodeTargets();
            for (var cluster : config.clusters()
                    .stream()
                    .filter(each -> !each.autoScalingGroups().isEmpty())
                    .toList()) {
                findings.addAll(unreplaceable(
                        targets.stream().filter(node -> node.node().cluster().equals(cluster.id())).toList()));
            }
        }
        return findings;
    }

    static List<Finding> unreplaceable(List<NodeTarget> nodes) {
        var byFix = new TreeMap<String, List<String>>();
        for (var node : nodes) {
            if (node.phase() == NodeTarget.Phase.EXPECTED && node.holdsData()) {
                fixFor(node).ifPresent(
                        fix -> byFix.computeIfAbsent(fix, _ -> new ArrayList<>()).add(node.node().toString()));
            }
        }
        return byFix.entrySet()
                .stream()
                .map(fix -> Finding.warning("Evenkeel could not replace " + String.join(", ", fix.getValue()),
                        fix.getKey()))
                .toList();
    }

    private static Optional<String> fixFor(NodeTarget node) {
        if (!node.isWatched()) {
            return Optional.of("give each an address that Evenkeel can reach");
        }
        if (node.whyNeverReplaced().isPresent()) {
            return Optional.of("use dedicated master nodes, and only roles that Evenkeel knows");
        }
        if (node.autoScalingGroup() == null) {
            return Optional.of("set node.attr.instance_id on each, and list its group in autoScalingGroups");
        }
        return Optional.empty();
    }

    List<Finding> vantages() throws InterruptedException, ExecutionException {
        var findings = new ArrayList<Finding>();
        try (var admin = kafka.openAdmin()) {
            for (var vantage : config.vantages()) {
                findings.add(notRunning(vantage).when(members(admin, topics.agentGroup(vantage.name())).isEmpty()));
            }
        }
        long zones = config.vantages().stream().map(Vantage::zone).distinct().count();
        findings.add(Finding
                .warning("the vantages are in " + Plural.of(zones, "zone") + ": one broken zone can mislead them",
                        "use three vantages in three zones")
                .when(zones < 3 && config.standalone().isEmpty()));
        return findings;
    }

    private Finding notRunning(Vantage vantage) {
        if (config.standalone().filter(own -> own.vantage().equals(vantage)).isPresent()) {
            return Finding.failed("the probes are not running", orRestart(START));
        }
        boolean isNeeded = config.policies().decision().safety().quorum() == Quorum.CONFIGURED;
        return new Finding(isNeeded ? Finding.Level.FAILED : Finding.Level.WARNING,
                "no agent of vantage " + vantage.name() + " is running",
                "in zone " + vantage.zone() + ": " + CommandLine.of(new Remedy.StartAgent(vantage.name())));
    }

    static Collection<MemberDescription> members(Admin admin, String group)
            throws InterruptedException, ExecutionException {
        try {
            return admin.describeConsumerGroups(List.of(group))
                    .all()
                    .get()
                    .values()
                    .stream()
                    .flatMap(described -> described.members().stream())
                    .toList();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroupIdNotFoundException) {
                return List.of();
            }
            throw e;
        }
    }

    List<Finding> overrides(Instant now) {
        try (var session = kafka.openSession()) {
            var findings = new ArrayList<>(List.of(Finding.OK));
            session.fleet()
                    .overrides()
                    .all()
                    .stream()
                    .filter(override -> override.activeAt(now))
                    .forEach(override -> findings.add(finding(override, now)));
            session.fleet()
                    .circuitBreaker()
                    .ifPresent(circuitBreaker -> findings.add(Finding.failed(
                            "the circuit breaker has tripped, so no node is replaced: "
                                    + circuitBreaker.cause().finding(),
                            CommandLine.of(new Remedy.ListAlerts()) + ", then "
                                    + CommandLine.of(new Remedy.Resume(circuitBreaker.resumeSubject())))));
            return findings;
        }
    }

    private static Finding finding(OperatorOverride override, Instant now) {
        boolean old = override.kind() != OperatorOverride.Kind.ARM && override.setAt().isBefore(now.minus(FORGOTTEN));
        return override instanceof OperatorOverride.Hold hold && hold.coversEverything()
                ? Finding.failed(hold.by() + " holds everything, so nothing acts: " + hold.reason(),
                        CommandLine.of(Remedy.ending(hold)))
                : Finding.warning(override.kind().label() + " of " + override.subject() + " by " + override.by()
                        + " is older than a day", CommandLine.of(new Remedy.ListOverrides())).when(old);
    }
}
