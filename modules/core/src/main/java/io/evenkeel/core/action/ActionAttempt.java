package io.evenkeel.core.action;

import io.evenkeel.core.action.ActionOutcome.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One attempt at a claimed request, as a state machine. It says which step comes next; the caller does the step and
 * reports what it found:
 *
 * <pre>
 * READ       done already -> end      not done, gates pass    -> PREFLIGHT
 * PREFLIGHT  refused -> end           gates still pass        -> CALL
 * CALL       accepted -> end          refused now, no answer  -> READ after a pause
 * </pre>
 *
 * A call without an answer is followed by a read, never by the same call. When the read fails too, the attempt ends as
 * UNKNOWN_EFFECT. No call begins that could outlast the lease. DECISION follows what comes of an accepted call. Not
 * thread-safe.
 */
public final class ActionAttempt {

    /** How each attempt begins. */
    public static final Next FIRST = new Next.Do(Step.READ, Duration.ZERO);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);
    /** Then the attempt ends as POSTPONED, so that an alert names the cause and DECISION asks its gates again. */
    private static final Duration TRY_FOR = Duration.ofSeconds(10);

    private final String peer;
    private final ActionTimes times;
    private final Supplier<Optional<String>> gates;
    private final DoubleSupplier random;
    private Duration nextPause = FIRST_PAUSE;
    private boolean callMayHaveTakenEffect;
    private @Nullable String skipped;

    /** What the caller does next. */
    public enum Step {
        READ,
        PREFLIGHT,
        /** Only this step changes anything. Begin it at once: the gates were checked for this moment. */
        CALL
    }

    /** A step, or the end. */
    public sealed interface Next {

        /** @param pause wait this long before the step */
        record Do(Step step, Duration pause) implements Next {}

        /** As in {@link ActionOutcome}. */
        record End(Status status, String detail, @Nullable String undo) implements Next {

            public End(Status status, String detail) {
                this(status, detail, null);
            }

            public End {
                if (!status.isEnd()) {
                    throw new IllegalArgumentException("an attempt cannot end as " + status);
                }
            }
        }
    }

    /**
     * Result of a pre-flight check.
     *
     * @param refusal the gate that blocks, and its numbers; empty when all pass
     * @param skipped gates without data, one line for people; null when there are none
     */
    public record Preflight(Optional<String> refusal, @Nullable String skipped) {
        public static final Preflight PASSED = new Preflight(Optional.empty(), null);
    }

    /**
     * @param gates asked right before each call: the gate that blocks, and its numbers; empty when all pass
     * @param random from 0 to 1, for the jitter of pauses
     */
    public ActionAttempt(Command command, ActionTimes times, Supplier<Optional<String>> gates, DoubleSupplier random) {
        this.peer = command instanceof Command.ClusterTask ? "Elasticsearch" : "AWS";
        this.times = times;
        this.gates = gates;
        this.random = random;
    }

    /** @param sinceClaim monotonic time since the claim was written, in this and all other methods */
    public Next afterRead(CallResult found, Duration sinceClaim) {
        return switch (found) {
            case CallResult.Done(var detail, _) ->
                end(callMayHaveTakenEffect ? Status.SUCCEEDED : Status.ALREADY_DONE, detail);
            case CallResult.NotDone _ -> {
                skipped = null;
                yield unlessRefused(Step.PREFLIGHT, sinceClaim);
            }
            case CallResult.Blocked(var detail) -> endWithoutEffect(Status.REFUSED, detail);
            case CallResult.Pending _,
                    CallResult.TryLater _,
                    CallResult.Denied _,
                    CallResult.NoAnswer _ ->
                readAgain(found, sinceClaim);
        };
    }

    public Next afterPreflight(Preflight result, Duration sinceClaim) {
        skipped = result.skipped();
        // The check took time, in which a person may have set a hold: the gates are asked again.
        return result.refusal()
                .map(refusal -> endWithoutEffect(Status.REFUSED, refusal))
                .orElseGet(() -> unlessRefused(Step.CALL, sinceClaim));
    }

    public Next afterCall(CallResult found, Duration sinceClaim) {
        return switch (found) {
            case CallResult.Done(var detail, var undo) -> new Next.End(Status.SUCCEEDED, withSkipped(detail), undo);
            case CallResult.NotDone _,
                    CallResult.Blocked _ -> endWithoutEffect(Status.REFUSED, found.detail());
            case CallResult.Pending _,
                    CallResult.TryLater _,
                    CallResult.Denied _ -> readAgain(found, sinceClaim);
            case CallResult.NoAnswer _ -> {
                callMayHaveTakenEffect = true;
                yield readAgain(found, sinceClaim);
            }
        };
    }

    private Next unlessRefused(Step step, Duration sinceClaim) {
        return gates.get()
                .or(() -> leaseRefusal(sinceClaim))
                .map(refusal -> endWithoutEffect(Status.REFUSED, refusal))
                .orElseGet(() -> now(step));
    }

    private Optional<String> leaseRefusal(Duration sinceClaim) {
        return sinceClaim.compareTo(times.lastCallBegins()) > 0
                ? Optional.of("lease: the attempt has taken " + sinceClaim.toMillis()
                        + " ms, and a call must begin within " + times.lastCallBegins().toMillis() + " ms")
                : Optional.empty();
    }

    private Next readAgain(CallResult failure, Duration sinceClaim) {
        if (failure instanceof CallResult.Denied) {
            return endWithoutEffect(Status.FAILED, describe(failure));
        }
        var pause = pause();
        var until = callMayHaveTakenEffect || TRY_FOR.compareTo(times.lastCallBegins()) > 0
                ? times.lastCallBegins()
                : TRY_FOR;
        return sinceClaim.plus(pause).compareTo(until) <= 0
                ? new Next.Do(Step.READ, pause)
                : endWithoutEffect(Status.POSTPONED, describe(failure));
    }

    private Next endWithoutEffect(Status status, String detail) {
        return callMayHaveTakenEffect
                ? end(Status.UNKNOWN_EFFECT, "a call got no answer, then " + detail)
                : end(status, detail);
    }

    private Next end(Status status, String detail) {
        return new Next.End(status, withSkipped(detail));
    }

    private String withSkipped(String detail) {
        return skipped == null ? detail : detail + "; " + skipped;
    }

    private static Next now(Step step) {
        return new Next.Do(step, Duration.ZERO);
    }

    /**
     * Doubles up to 5 s, plus up to a quarter of jitter: all callers in an account share Route 53's 5 requests a
     * second.
     */
    private Duration pause() {
        var pause = nextPause;
        var doubled = nextPause.multipliedBy(2);
        nextPause = doubled.compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : doubled;
        return pause.plusMillis((long) (random.getAsDouble() * pause.toMillis() / 4));
    }

    private String describe(CallResult found) {
        return switch (found) {
            case CallResult.TryLater(var detail) -> peer + " refuses for now: " + detail;
            case CallResult.Denied(var detail) -> peer + " refuses: " + detail;
            case CallResult.NoAnswer(var detail) -> "no answer from " + peer + ": " + detail;
            case CallResult.Done _,
                    CallResult.Pending _,
                    CallResult.NotDone _,
                    CallResult.Blocked _ -> found.detail();
        };
    }
}
