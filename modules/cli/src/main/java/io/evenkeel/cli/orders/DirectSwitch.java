package io.evenkeel.cli.orders;

import io.evenkeel.actions.CallFailure;
import io.evenkeel.actions.DnsRouting;
import io.evenkeel.actions.FailoverRehearsal;
import io.evenkeel.actions.TrafficSwitch;
import io.evenkeel.admin.OperationState;
import io.evenkeel.cli.Confirmation;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.MetricRules;
import io.evenkeel.core.time.Durations;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code evenkeel switch --direct}: moves traffic with calls to AWS from this process. It needs no Kafka and no {@code
 * run}, so it knows no gate.
 */
record DirectSwitch(FailoverRehearsal rehearsal, ClusterId to, PrintWriter out) {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration REMIND_AFTER = Duration.ofSeconds(30);

    /** @param name id of the cluster that the name of the service leads to at the end; empty if unknown */
    record Report(String service, String to, OperationState state, String name, String detail) {}

    Report run(boolean dryRun, boolean confirmed, Duration within) throws InterruptedException, IOException {
        var route = rehearsal.traffic().route(() -> {});
        String name = rehearsal.followed(route);
        out.println("The name of " + service() + " leads to " + (name.isEmpty() ? "no known cluster" : name) + ".");
        Stream.concat(route.problems().stream(), rehearsal.search(to).stream())
                .forEach(problem -> out.println("Warning: " + problem));
        out.println(
                "This moves its traffic to " + to + ". It checks no gate, hold or data, and removes no write block.");
        var earlierMove = earlierMove(route, name);
        if (dryRun) {
            return report(OperationState.NOT_STARTED, name, "Nothing was changed, because of --dry-run.");
        }
        if (!confirmed && !Confirmation.ask(service(), out::println)) {
            return report(OperationState.REFUSED, name, "Nothing was changed. To skip the question, add: --yes");
        }
        return move(route, earlierMove, within.plus(earlierMove));
    }

    /** How long an earlier move may still take the name away from the target. Zero if none is in flight. */
    private Duration earlierMove(DnsRouting route, String name) {
        var rules = MetricRules.of(rehearsal.service(), route.metric(), name, Instant.now())
                .filter(metric -> metric.isLeaving(to));
        rules.ifPresent(_ -> out
                .println("Warning: an earlier move is in flight. The name may first lead to the other cluster."));
        return rules.map(metric -> metric.policy().proof()).orElse(Duration.ZERO);
    }

    private Report move(DnsRouting route, Duration earlierMove, Duration within) throws InterruptedException {
        long began = System.nanoTime();
        var metric = rehearsal.service().metric();
        var callAt = Duration.ZERO;
        var remindAt = REMIND_AFTER;
        boolean accepted = false;
        boolean hasLeft = false;
        while (true) {
            var elapsed = Duration.ofNanos(System.nanoTime() - began);
            if (elapsed.compareTo(callAt) >= 0 && (metric != null || !accepted)) {
                var result = rehearsal.traffic().switchTo(to);
                if (refusal(result).isPresent()) {
                    return report(OperationState.REFUSED, "", "AWS refuses: " + refusal(result).get());
                }
                if (result instanceof CallFailure failure) {
                    step(elapsed, "the call failed, and is repeated: " + failure.detail());
                } else if (!accepted) {
                    accepted = true;
                    step(elapsed, "AWS has accepted the change. Keep this running until the name has moved");
                }
                callAt = elapsed.plus(metric != null && accepted ? metric.publishEvery() : POLL);
            }
            String name = rehearsal.followed(route);
            hasLeft |= !name.isEmpty() && !name.equals(to.value());
            if (accepted && name.equals(to.value()) && (hasLeft || elapsed.compareTo(earlierMove) >= 0)) {
                return report(OperationState.DONE, name, "Done: the name leads to " + to + ". Evenkeel follows.");
            }
            if (elapsed.compareTo(within) >= 0) {
                return report(OperationState.OVERDUE, name, "The name does not lead to " + to + " after "
                        + Durations.text(within) + ". Check the records and their health checks in Route 53.");
            }
            if (elapsed.compareTo(remindAt) >= 0) {
                step(elapsed, name.equals(to.value()) ? "waiting for the earlier move" : "the name has not moved yet");
                remindAt = elapsed.plus(REMIND_AFTER);
            }
            Thread.sleep(POLL);
        }
    }

    /** Empty if the call has worked, or may work later. */
    private static Optional<String> refusal(TrafficSwitch.Switching result) {
        return switch (result) {
            case TrafficSwitch.Switching.Unclear(var detail) -> Optional.of(detail);
            case CallFailure.Denied(var detail) -> Optional.of(detail);
            case TrafficSwitch.Switching.Switched _,
                    CallFailure _ -> Optional.empty();
        };
    }

    private void step(Duration elapsed, String line) {
        out.printf("%5d s  %s%n", elapsed.toSeconds(), line);
    }

    private Report report(OperationState state, String name, String detail) {
        out.println(detail);
        return new Report(service(), to.value(), state, name, detail);
    }

    private String service() {
        return rehearsal.service().id().value();
    }
}
