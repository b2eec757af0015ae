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
 * A node that is DOWN or a cluster that has failed, together with the action that may fix it. A fault stays open until
 * the node or cluster recovers. It tracks the requests made so far and the last verdict of the gates.
 *
 * @param action the action that the gates decide on
 * @param name the name of the node, or the id of the service
 * @param firstFailureAt the time from which {@code replaceAfter} or {@code failOverAfter} runs
 * @param version the version of the transition that opened the fault
 */
public record Fault(String incident, Action action, ClusterId cluster, String name, Instant firstFailureAt,
        long version, Requests requests, Judgement judgement) {

    /**
     * The requests made for the action.
     *
     * @param failed how many requests AWS rejected permanently
     * @param refused how many requests the pre-flight check refused
     * @param notBefore the earliest time of the next request
     * @param delay the current series of temporary errors; null if the newest request was not postponed
     * @param refusal why the pre-flight check refused the newest request; null if it did not
     */
    public record Requests(int made, int failed, int refused, Instant notBefore, @Nullable Delay delay,
            @Nullable String refusal) {

        /** Creates the record without a refusal. */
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
     * A series of requests that AWS rejected temporarily or did not respond to. Such requests do not count as attempts,
     * but the retries stop after an hour.
     *
     * @param requests the number of consecutive postponed requests
     * @param since when the first of them was postponed
     * @param cause the last error from AWS
     */
    public record Delay(int requests, Instant since, String cause) {

        /** Returns the pause before the next request. It starts at 10 s and grows to 60 s. */
        private Duration pause() {
            return Duration.ofSeconds(Math.min(10L * requests, 60));
        }
    }

    /**
     * The last verdict of the gates.
     *
     * @param blocks the gates that did not pass; empty for ACT
     * @param dryRun whether this fault was counted as a dry run
     * @param overridden the gate that an operator has overridden, until a request has a definite outcome
     */
    public record Judgement(Verdict verdict, List<Block> blocks, boolean dryRun, @Nullable GateName overridden) {

        private Judgement next(Verdict verdict, List<Block> blocks) {
            return new Judgement(verdict, blocks, dryRun || verdict == Verdict.DRY_RUN, overridden);
        }

        /**
         * Clears the verdict, so that the next evaluation is published whatever its result is. An override ends with
         * the request that has used it.
         */
        private Judgement cleared() {
            return new Judgement(Verdict.CLOSED, List.of(), dryRun, verdict == Verdict.ACT ? null : overridden);
        }
    }

    /** A gate that does not pass, with the remedies that unblock it if an alert lists them. */
    public record Block(GateName gate, List<Remedy.ForGate> remedies) {}

    /** Pauses between refused requests grow from 30 s to 16 min. */
    private static final int MAX_DOUBLINGS = 5;

    public static Fault opened(String incident, Action action, ClusterId cluster, String name, Instant at,
            Instant firstFailureAt, long version) {
        return new Fault(incident, action, cluster, name, firstFailureAt, version, new Requests(0, 0, 0, at, null),
                new Judgement(Verdict.CLOSED, List.of(), false, null));
    }

    /** Returns a key that is unique among open faults. A failed cluster has one fault for each service that uses it. */
    public String key() {
        return incident + "/" + action + "/" + name;
    }

    public String subject() {
        return action == Action.REPLACE_INSTANCE ? cluster + "/" + name : name;
    }

    /** Returns the cluster or the service under which this fault is counted if Evenkeel would have acted in dry run. */
    public String dryRunSubject() {
        return action == Action.FAIL_OVER ? name : cluster.value();
    }

    /** Returns whether a change of this cluster can change what the gates decide. */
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
        return with(requests.plusOne(), judgement.next(Verdict.ACT, List.of()));
    }

    /**
     * Restarts {@code replaceAfter} or {@code failOverAfter}, because the failure has become worse and may now justify
     * an action that the earlier failure did not.
     */
    public Fault worsened(Instant at) {
        return new Fault(incident, action, cluster, name, at, version, requests, judgement.cleared());
    }

    /** Clears the verdict, so that the next evaluation is published whatever its result is. */
    public Fault undecided() {
        return with(requests, judgement.cleared());
    }

    /** Lets the gates decide again from the given time. */
    public Fault retried(Instant from) {
        return with(requests.from(from), judgement.cleared());
    }

    /** Records that AWS rejected the request permanently. */
    public Fault failed(Instant retryAt) {
        return with(new Requests(requests.made(), requests.failed() + 1, requests.refused(), retryAt, null),
                judgement.cleared());
    }

    /**
     * Records that the pre-flight check refused the request. The gates decide again after a pause that doubles each
     * time.
     */
    public Fault refused(Instant now, String refusal) {
        var pause = DecisionPolicy.RETRY_AFTER.multipliedBy(1L << Math.min(requests.refused(), MAX_DOUBLINGS));
        return with(new Requests(requests.made(), requests.failed(), requests.refused() + 1, now.plus(pause),
                requests.delay(), refusal), judgement.cleared());
    }

    /** Records that AWS rejected the request temporarily. The next request keeps its override. */
    public Fault postponed(Instant now, String cause) {
        var before = requests.delay();
        var delay = before == null ? new Delay(1, now, cause) : new Delay(before.requests() + 1, before.since(), cause);
        return with(
                new Requests(requests.made(), requests.failed(), requests.refused(), now.plus(delay.pause()), delay),
                judgement.next(Verdict.CLOSED, List.of()));
    }

    /**
     * Records an operator's approval, which resets the failed attempts. If the {@code capacity} or {@code witness} gate
     * blocks now, the approval also overrides it for one attempt.
     */
    public Fault approved(Instant now) {
        if (judgement.verdict() == Verdict.ACT) {
            return this;
        }
        var overridden = judgement.overridden();
        for (var block : judgement.blocks()) {
            if (block.gate() == GateName.CAPACITY || block.gate() == GateName.WITNESS) {
                overridden = block.gate();
                break;
            }
        }
        return with(new Requests(requests.made(), 0, requests.refused(), now, null),
                new Judgement(Verdict.CLOSED, List.of(), judgement.dryRun(), overridden));
    }
}
