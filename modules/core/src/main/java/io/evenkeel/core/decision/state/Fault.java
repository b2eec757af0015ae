package io.evenkeel.core.decision.state;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.remedy.Remedy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node that is DOWN or a cluster that has failed, and the action that may answer it. Stays open until it recovers.
 *
 * @param action the action that the gates decide on
 * @param name the node's name, or the service's id
 * @param firstFailureAt {@code replaceAfter} runs from here
 * @param version version of the transition that opened it
 */
public record Fault(String incident, Action action, ClusterId cluster, String name, Instant firstFailureAt,
        long version, Requests requests, Judgement judgement) {

    /**
     * Requests for the action.
     *
     * @param failed of those made, how many AWS refused permanently
     * @param refused of those made, how many a gate refused right before the call
     * @param notBefore when the next one may be made
     * @param delay of AWS; null if the newest request was not postponed
     * @param refusal why the newest request was refused right before the call; null if it was not
     */
    public record Requests(int made, int failed, int refused, Instant notBefore, @Nullable Delay delay,
            @Nullable String refusal) {

        /** Without a refusal. */
        public Requests(int made, int failed, int refused, Instant notBefore, @Nullable Delay delay) {
            this(made, failed, refused, notBefore, delay, null);
        }

        private Requests plusOne() {
            return new Requests(made + 1, failed, refused, notBefore, delay);
        }

        private Requests from(Instant time) {
            return new Requests(made, failed, refused, time, null);
        }
    }

    /**
     * AWS refuses for now, or does not answer. Such requests use up no attempt, but end after an hour.
     *
     * @param requests postponed one after the other
     * @param since when the first of them was postponed
     * @param cause what AWS answered last
     */
    public record Delay(int requests, Instant since, String cause) {

        /** 10 s, then longer up to 60 s. */
        private Duration pause() {
            return Duration.ofSeconds(Math.min(10L * requests, 60));
        }
    }

    /**
     * What the gates decided last.
     *
     * @param blocks empty for ACT
     * @param dryRun whether this fault was counted as a dry run
     * @param overridden the gate that a person has overridden for the next request
     */
    public record Judgement(Verdict verdict, List<Block> blocks, boolean dryRun, @Nullable GateName overridden) {

        private Judgement next(Verdict verdict, List<Block> blocks) {
            return new Judgement(verdict, blocks, dryRun || verdict == Verdict.DRY_RUN, overridden);
        }

        /** No verdict: the next evaluation is published whatever it is. */
        private Judgement cleared() {
            return next(Verdict.CLOSED, List.of());
        }
    }

    /** A gate that does not pass, and the orders that end this, if an alert names them. */
    public record Block(GateName gate, List<Remedy.Order> remedies) {}

    /** Pauses between refused requests grow from 30 s to 16 min. */
    private static final int MAX_DOUBLINGS = 5;

    public static Fault opened(String incident, Action action, ClusterId cluster, String name, Instant at,
            Instant firstFailureAt, long version) {
        return new Fault(incident, action, cluster, name, firstFailureAt, version, new Requests(0, 0, 0, at, null),
                new Judgement(Verdict.CLOSED, List.of(), false, null));
    }

    /** Unique among open faults: one failed cluster is a fault for each service that uses it. */
    public String key() {
        return incident + "/" + action + "/" + name;
    }

    public String subject() {
        return action == Action.REPLACE_INSTANCE ? cluster + "/" + name : name;
    }

    /** What dry runs are counted for: the cluster, or the service. */
    public String dryRunSubject() {
        return action == Action.FAIL_OVER ? name : cluster.value();
    }

    /** Whether a change of this cluster can change what the gates decide. */
    public boolean concerns(ClusterId other, DecisionPolicy policy) {
        return cluster.equals(other) || (action == Action.FAIL_OVER && policy.services()
                .stream()
                .anyMatch(service -> service.id().value().equals(name) && service.uses(other)));
    }

    private Fault with(Requests nextRequests, Judgement nextJudgement) {
        return new Fault(incident, action, cluster, name, firstFailureAt, version, nextRequests, nextJudgement);
    }

    public Fault judged(Verdict verdict, List<Block> blocks) {
        return with(requests, judgement.next(verdict, blocks));
    }

    public Fault requested() {
        return with(requests.plusOne(), new Judgement(Verdict.ACT, List.of(), judgement.dryRun(), null));
    }

    /** The new failure may justify more than the old one did, so {@code replaceAfter} starts again. */
    public Fault worsened(Instant at) {
        return new Fault(incident, action, cluster, name, at, version, requests, judgement.cleared());
    }

    /** The next evaluation is published whatever it is. */
    public Fault undecided() {
        return with(requests, judgement.cleared());
    }

    /** The gates decide again from that time on. */
    public Fault retried(Instant from) {
        return with(requests.from(from), judgement.cleared());
    }

    /** AWS refused the request permanently. */
    public Fault failed(Instant retryAt) {
        return with(new Requests(requests.made(), requests.failed() + 1, requests.refused(), retryAt, null),
                judgement.cleared());
    }

    /**
     * A gate refused the request right before the call: the gates decide again after a pause that doubles each time.
     */
    public Fault refused(Instant now, String refusal) {
        var pause = DecisionPolicy.RETRY_AFTER.multipliedBy(1L << Math.min(requests.refused(), MAX_DOUBLINGS));
        return with(new Requests(requests.made(), requests.failed(), requests.refused() + 1, now.plus(pause),
                requests.delay(), refusal), judgement.cleared());
    }

    /** AWS refused the request for now. */
    public Fault postponed(Instant now, String cause) {
        var before = requests.delay();
        var delay = before == null ? new Delay(1, now, cause) : new Delay(before.requests() + 1, before.since(), cause);
        return with(
                new Requests(requests.made(), requests.failed(), requests.refused(), now.plus(delay.pause()), delay),
                judgement.cleared());
    }

    /**
     * A person allows all attempts again, and overrides {@code capacity} or {@code witness} for one request if it
     * blocks now.
     */
    public Fault approved(Instant now) {
        if (judgement.verdict() == Verdict.ACT) {
            return this;
        }
        var overridden = judgement.blocks()
                .stream()
                .map(Block::gate)
                .filter(gate -> gate == GateName.CAPACITY || gate == GateName.WITNESS)
                .findFirst()
                .orElse(judgement.overridden());
        return with(new Requests(requests.made(), 0, requests.refused(), now, null),
                new Judgement(Verdict.CLOSED, List.of(), judgement.dryRun(), overridden));
    }
}
