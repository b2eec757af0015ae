package io.evenkeel.server.doctor;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.alert.StartProblems;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.config.Standalone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The checks that are specific to {@code evenkeel standalone}: its process, its disk, and the risks of running only one
 * process.
 */
record StandaloneChecks(EvenkeelConfig config, Standalone standalone) {

    private static final long MIB = 1024 * 1024;
    /**
     * The check warns if less disk space than this is free. The embedded broker usually needs less, but the process
     * stops shortly before the disk is full.
     */
    private static final long ADVISED_FREE_BYTES = 1024 * MIB;

    List<Finding> check(boolean isBeforeStart) {
        var findings = new ArrayList<Finding>();
        findings.add(findWait().map(Finding::unknown)
                .or(() -> standalone.findUnreachableReason()
                        .map(obstacle -> Finding.failed(obstacle, "sudo systemctl start evenkeel-standalone")))
                .map(finding -> isBeforeStart
                        ? Finding.skipped("the process is not checked before its start")
                        : finding)
                .orElseGet(this::disk));
        config.policies().decision().services().forEach(service -> findings.addAll(routing(service)));
        return findings;
    }

    /** Returns whether the checks of the pipeline can run. During a normal start, they would only report that start. */
    boolean canCheckPipeline() {
        return standalone.findUnreachableReason().isEmpty()
                && standalone.findStart().filter(start -> start.waitsFor() != null && !start.isOverdue()).isEmpty();
    }

    private Optional<String> findWait() {
        return standalone.findStart()
                .filter(start -> start.waitsFor() != null)
                .map(start -> StartProblems.describe(start.progress("this host")));
    }

    private Finding disk() {
        long free = standalone.directory().toFile().getUsableSpace();
        return Finding
                .warning("only " + free / MIB + " MiB are free for " + standalone.directory(),
                        "free some space. Evenkeel stops when the disk is full")
                .when(standalone.isEmbedded() && free < ADVISED_FREE_BYTES);
    }

    /**
     * Warns about the risks of the DNS strategy {@code cloudwatch-alarm}. With it, Route 53 routes by its own checks
     * whenever this process publishes no metric.
     */
    private List<Finding> routing(DecisionPolicy.Service service) {
        if (service.metric() == null) {
            return List.of();
        }
        return List.of(
                Finding.warning(
                        "while a failover of " + service.id()
                                + " waits for your approval, Evenkeel keeps the traffic on " + service.primary()
                                + ", even if that cluster is dead",
                        "make sure that pages reach a person, or accept the risk of decision.approval: []")
                        .when(config.policies().decision().safety().approval().contains(Action.FAIL_OVER)),
                Finding.warning(
                        "in dry run, and while this process is down, Route 53 moves the traffic of " + service.id()
                                + " by its own checks, without asking you",
                        "to prevent that, use records without Route 53's own checks, and set dns.route53Checks: false")
                        .when(service.hasRoute53Checks()));
    }
}
