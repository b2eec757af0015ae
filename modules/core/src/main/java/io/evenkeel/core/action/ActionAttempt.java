package io.evenkeel.core.action;

import io.evenkeel.core.action.ActionOutcome.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one attempt to carry out a claimed request. It does no I/O: it returns the next step, and the
 * caller performs that step and reports the result.
 *
 * <pre>
 * READ       already done -> end    not done, and the gates pass     -> PREFLIGHT
 * PREFLIGHT  refused -> end         the gates still pass             -> CALL
 * CALL       accepted -> end        temporary error, or no response  -> READ after a pause
 * </pre>
 *
 * <p>
 * A call that gets no response is always followed by a read, and is never repeated blindly. If the read fails too, the
 * attempt ends as UNKNOWN_EFFECT. No call starts if it could outlast the lease. After AWS has accepted a call, the
 * DECISION application tracks what happens next.
 *
 * <p>
 * Create an instance for each attempt. It is not thread-safe.
 */
public final class ActionAttempt {

    /** The first step of each attempt. */
    public static final Next FIRST = new Next.Do(Step.READ, Duration.ZERO);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);
    /**
     * How long an attempt retries a failing read or call. After that, the attempt ends as POSTPONED, so that an alert
     * names the cause and the DECISION application evaluates its gates again.
     */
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
        /**
         * The call that makes the change in AWS or Elasticsearch. Start it immediately, because the gates were checked
         * for this moment.
         */
        CALL
    }

    /** The next step, or the end of the attempt. */
    public sealed interface Next {

        /**
         * A step to perform.
         *
         * @param pause how long to wait before the step
         */
        record Do(Step step, Duration pause) implements Next {}

        /** The end of the attempt. The components have the same meaning as in {@link ActionOutcome}. */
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
     * The result of a pre-flight check.
     *
     * @param refusal the gate that blocks, with its detail; empty if all gates pass
     * @param skipped one line for operators that lists the gates without data; null if there are none
     */
    public record Preflight(Optional<String> refusal, @Nullable String skipped) {
        public static final Preflight PASSED = new Preflight(Optional.empty(), null);
    }

    /**
     * Creates an attempt that starts with {@link #FIRST}.
     *
     * @param gates called immediately before each call. It returns the gate that blocks with its detail, or empty if
     *     all gates pass
     * @param random returns values from 0 to 1, for the jitter of pauses
     */
    public ActionAttempt(Command command, ActionTimes times, Supplier<Optional<String>> gates, DoubleSupplier random) {
        this.peer = command instanceof Command.ClusterTask ? "Elasticsearch" : "AWS";
        this.times = times;
        this.gates = gates;
        this.random = random;
    }

    /**
     * Returns what to do after a read.
     *
     * @param sinceClaim the monotonic time since the claim was written, here and in all other methods
     */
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
                    CallResult.NoResponse _ ->
                readAgain(found, sinceClaim);
        };
    }

    public Next afterPreflight(Preflight result, Duration sinceClaim) {
        skipped = result.skipped();
        // Evaluate the gates again, because an operator may have set a hold during the check.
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
            case CallResult.NoResponse _ -> {
                callMayHaveTakenEffect = true;
                yield readAgain(found, sinceClaim);
            }
        };
    }

    private Next unlessRefused(Step step, Duration sinceClaim) {
        var refusal = gates.get();
        if (refusal.isPresent()) {
            return endWithoutEffect(Status.REFUSED, refusal.get());
        }
        // A slow attempt says nothing against the action. A refusal would use up the operator's approval.
        if (sinceClaim.compareTo(times.lastCallBegins()) > 0) {
            return endWithoutEffect(Status.POSTPONED, "lease: the attempt has taken " + sinceClaim.toMillis()
                    + " ms, and a call must begin within " + times.lastCallBegins().toMillis() + " ms");
        }
        return now(step);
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
                ? end(Status.UNKNOWN_EFFECT, "a call got no response, then " + detail)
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
     * Returns the next backoff. It doubles up to 5 s and has up to 25 % of jitter, because all callers in an AWS
     * account share Route 53's limit of 5 requests per second.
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
            case CallResult.NoResponse(var detail) -> "no response from " + peer + ": " + detail;
            case CallResult.Done _,
                    CallResult.Pending _,
                    CallResult.NotDone _,
                    CallResult.Blocked _ -> found.detail();
        };
    }
}
