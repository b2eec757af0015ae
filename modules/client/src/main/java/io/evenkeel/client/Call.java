package io.evenkeel.client;

import io.evenkeel.client.ActiveCluster.Roles;
import io.evenkeel.client.Outcome.Failure;
import io.evenkeel.client.Outcome.Withdrawn;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * One call of the application. It tries the active cluster until the deadline. Some reads may also go to the other
 * cluster once, and a search then to the stale cache.
 *
 * <p>
 * Each step starts when the one before it has ended, so the steps need no lock. Other threads only end an exchange.
 */
@SuppressWarnings("FutureReturnValueIgnored") // runStep passes every failure on to the result.
final class Call {
    private record Attempt(Exchange exchange, Side side, Address address, int switches, boolean isFallback,
            Instant startedAt) {}

    private final Dispatcher client;
    private final PreparedRequest request;
    private final RequestKind kind;
    private final OptionalInt pinnedAt;
    private final StaleAnswers.@Nullable Entry cached;
    private final long startNanos = System.nanoTime();
    private final CompletableFuture<Outcome> result = new CompletableFuture<>();
    private final List<Address> tried = new CopyOnWriteArrayList<>();
    private volatile @Nullable Attempt current;
    private volatile @Nullable IOException abortReason;
    private volatile boolean mayFallBack;
    /** What the caller gets if the other side fails too. Null if only the probe has moved the search. */
    private volatile @Nullable Outcome firstError;
    private int attempts;
    private int failures;

    /** @param pinnedAt the number of switches at which the client was pinned, if it was */
    Call(Dispatcher client, PreparedRequest request, RequestKind kind, OptionalInt pinnedAt) {
        this.client = client;
        this.request = request;
        this.kind = kind;
        this.pinnedAt = pinnedAt;
        mayFallBack = pinnedAt.isEmpty() && (kind == RequestKind.SEARCH || kind == RequestKind.METADATA
                || (kind == RequestKind.GET && client.settings.getsFallBack()));
        var cache = client.settings.staleAnswers();
        cached = mayFallBack && kind == RequestKind.SEARCH && cache != null && !request.path().contains("/_msearch")
                ? cache.entry(client.identity, request)
                : null;
    }

    /** An answer with any status, or a failure. */
    CompletableFuture<Outcome> result() {
        return result;
    }

    void start() {
        runStep(this::send);
    }

    /** Prevents the call from sending another request. It keeps its connection until {@link #abort} ends it. */
    void stopSending(IOException reason) {
        abortReason = reason;
    }

    /** Ends the call at once. */
    void abort(IOException reason) {
        stopSending(reason);
        var attempt = current;
        if (attempt == null) {
            start();
        } else {
            attempt.exchange().fail(reason);
        }
    }

    /** Ends an attempt that has reached the deadline, or that has a better place to go. Runs several times a second. */
    void supervise(Instant now) {
        var attempt = current;
        if (attempt == null) {
            return;
        }
        attempt.side().onWaiting(attempt.address(), attempt.startedAt(), now);
        if (isOverdue()) {
            attempt.exchange().fail(timeout());
        } else if (shouldLeave(attempt)) {
            // A write that was sent stays, because only its answer shows whether it was applied.
            attempt.exchange().withdraw(kind.isRead());
        }
    }

    /** Without an alternative, a call keeps waiting for an address that is down. It may only pause. */
    private boolean shouldLeave(Attempt attempt) {
        if (!attempt.isFallback() && hasSwitchedSince(attempt.switches())) {
            return true;
        }
        if (!attempt.address().isDownFor(kind)) {
            return false;
        }
        var active = roles().active();
        boolean mayUseActive = active != null && active.hasLiveAddress(kind, List.of())
                && (!attempt.isFallback() || firstError == null);
        return mayUseActive || canFallBack(!attempt.isFallback()) || staleAnswer() != null
                || (attempt.isFallback() && !attempt.side().isReadable());
    }

    private void send() {
        // The age comes first, because a new answer from DNS changes the roles before it counts as new.
        boolean mustWait = mustWaitForDns();
        var roles = roles();
        var reason = abortReason;
        if (reason != null) {
            result.complete(new Failure(new NotSentException(reason.toString(), reason)));
        } else if (pinnedAt.orElse(roles.switches()) != roles.switches()) {
            finish(new Failure(new ClusterSwitchedException()));
        } else if (mustWait) {
            client.schedule(this::start, Dispatcher.TICK);
        } else {
            sendTo(roles);
        }
    }

    private void sendTo(Roles roles) {
        var side = roles.active();
        if (side != null && !side.isUpFor(kind)) {
            if (awaitsMark()) {
                client.schedule(this::start, Dispatcher.TICK);
                return;
            }
            // A standby that is too slow for the probes is still better than a cluster that is down.
            if (fallBack(roles, !side.hasLiveAddress(kind, List.of()) && staleAnswer() == null)) {
                return;
            }
        }
        var address = side == null ? null : side.choose(kind, tried);
        var stale = address == null || address.isDownFor(kind) ? staleAnswer() : null;
        var deadline = client.settings.deadline();
        if (stale != null) {
            complete(stale);
        } else if (side == null || address == null) {
            retryOrFinish(Failure.notSent(client.cluster.problem()));
        } else if (address.isDownFor(kind) && side.isSilentFor(deadline, client.clock.instant())) {
            finish(Failure.notSent(side.cluster() + " has not answered for over " + deadline.toMillis() + " ms"));
        } else {
            attempt(side, address, roles.switches(), false);
        }
    }

    private @Nullable Side readableSide(Roles roles) {
        var other = roles.other();
        return mayFallBack && other != null && other.isReadable() ? other : null;
    }

    /** A process that was frozen knows no mark until its next check has ended. */
    private boolean awaitsMark() {
        var other = roles().other();
        return mayFallBack && other != null && !other.isMarkKnown() && !isOverdue();
    }

    private boolean canFallBack(boolean evenIfDown) {
        return chooseFallback(readableSide(roles()), evenIfDown) != null;
    }

    private @Nullable Address chooseFallback(@Nullable Side other, boolean evenIfDown) {
        var address = other == null ? null : other.choose(kind, tried);
        return address == null || tried.contains(address) || (address.isDownFor(kind) && !evenIfDown) ? null : address;
    }

    /** Returns whether the search has gone to the other side. */
    private boolean fallBack(Roles roles, boolean evenIfDown) {
        var other = readableSide(roles);
        var address = chooseFallback(other, evenIfDown);
        if (other == null || address == null) {
            return false;
        }
        attempt(other, address, roles.switches(), true);
        return true;
    }

    private void attempt(Side side, Address address, int switches, boolean isFallback) {
        var exchange = new Exchange(() -> abortReason == null
                && (isFallback ? side.isReadable() : !mustWaitForDns() && !hasSwitchedSince(switches)));
        var attempt = new Attempt(exchange, side, address, switches, isFallback, client.clock.instant());
        if (attempts++ > 0) {
            client.meters.countRetry();
        }
        current = attempt;
        if (!kind.isRead()) {
            side.pool().closeDoubtful();
        }
        exchange.outcome().thenAccept(outcome -> onEnd(attempt, outcome));
        var reason = abortReason;
        if (reason == null) {
            var outgoing = isFallback ? request.refusingPartialResults() : request;
            address.queue().add(exchange, timeLeft(), () -> side.pool().send(address.ip(), outgoing, exchange));
        } else {
            exchange.fail(reason);
        }
    }

    private void onEnd(Attempt attempt, Outcome outcome) {
        if (!(outcome instanceof Withdrawn) && abortReason == null) {
            attempt.address()
                    .health()
                    .onCall(outcome.hasStatus(401) ? Contact.UNAVAILABLE : outcome.contact(),
                            kind == RequestKind.SEARCH, client.clock.instant());
        }
        if (!kind.isRead() && outcome instanceof Answer answer && answer.statusCode() / 100 == 2) {
            attempt.address().health().onWriteSucceeded();
        }
        if (outcome instanceof Withdrawn) {
            // The address was only too slow, so it stays the last resort.
            current = null;
        } else if (kind.canRepeatAfter(outcome)) {
            tried.add(attempt.address());
            // Otherwise the attempt stays, so that abort() cannot report a write as not sent.
            current = null;
        }
        runStep(() -> {
            if (abortReason != null && !(outcome instanceof Withdrawn)) {
                result.complete(outcome);
            } else if (attempt.isFallback()) {
                afterFallback(attempt, outcome);
            } else {
                afterActive(attempt, outcome);
            }
        });
    }

    private void afterActive(Attempt attempt, Outcome outcome) {
        if (outcome instanceof Withdrawn) {
            send();
        } else if (isOverdue() || !(kind.canRepeatAfter(outcome) || isWorthMoving(outcome))) {
            finish(outcome);
        } else if (awaitsMark() && !outcome.hasStatus(429)) {
            client.schedule(() -> runStep(() -> afterActive(attempt, outcome)), Dispatcher.TICK);
        } else if (!kind.canRepeatAfter(outcome)) {
            // It stays the last resort, and is not repeated here.
            firstError = outcome;
            if (!fallBack(roles(), false)) {
                finish(outcome);
            }
        } else if (hasSwitchedSince(attempt.switches())) {
            // The new cluster has not seen this call, so it needs no protection from it.
            retry(Duration.ZERO);
        } else if (outcome.isNotSent() && attempt.side().hasLiveAddress(kind, tried)) {
            retry(Duration.ZERO);
        } else {
            firstError = firstError == null ? outcome : firstError;
            if (outcome.hasStatus(429) || !fallBack(roles(),
                    staleAnswer() == null && (attempt.address().isDownFor(kind) || outcome.isNotSent()))) {
                retryOrFinish(outcome);
            }
        }
    }

    /** A login of the call itself may really be wrong. Only the probe can show that it is not. */
    private boolean isWorthMoving(Outcome outcome) {
        return mayFallBack && outcome instanceof Answer answer && !(answer.hasStatus(401) && request.hasLogin())
                && kind.judge(request, answer) == Verdict.FAILED;
    }

    private void afterFallback(Attempt attempt, Outcome outcome) {
        if (outcome instanceof Answer answer && kind.judge(request, answer) == Verdict.COMPLETE) {
            attempt.side().onSearchAnswered();
            boolean isDocument = request.path().contains("/_source/");
            finish((isDocument ? answer : answer.withForeignTerms()).from(answer.source().asFallback()));
            return;
        }
        // Another address of that side may take a search that this one has not worked on.
        mayFallBack = outcome instanceof Withdrawn || outcome.isNotSent();
        var error = firstError;
        if (isOverdue()) {
            finish(error == null ? new Failure(timeout()) : error);
        } else if (error == null || hasSwitchedSince(attempt.switches())) {
            send();
        } else if (!fallBack(roles(), false)) {
            finish(error);
        }
    }

    private void retryOrFinish(Outcome outcome) {
        client.budget.acquire(++failures, outcome.retryAfter(), timeLeft(), Instant.now())
                .ifPresentOrElse(this::retry, () -> finish(outcome));
    }

    private void retry(Duration pause) {
        client.schedule(this::start, pause);
    }

    private void finish(Outcome last) {
        boolean isPartial =
                cached != null && last.hasStatus(200) && kind.judge(request, (Answer) last) == Verdict.FAILED;
        var stale = last.isUnavailable() || isPartial ? staleAnswer() : null;
        if (cached != null && last instanceof Answer answer) {
            cached.update(answer);
        }
        complete(stale == null ? last : stale);
    }

    private void complete(Outcome outcome) {
        client.meters.recordCall(outcome, System.nanoTime() - startNanos);
        result.complete(Cursors.explain(request, outcome));
    }

    private void runStep(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
    }

    private @Nullable Answer staleAnswer() {
        return cached == null ? null : cached.get();
    }

    /** A call keeps half of its time for the last addresses. */
    private boolean mustWaitForDns() {
        return client.cluster.mustWaitForDns(client.clock.instant())
                && timeLeft().compareTo(client.settings.deadline().dividedBy(2)) > 0;
    }

    private Roles roles() {
        return client.cluster.roles();
    }

    private boolean hasSwitchedSince(int switches) {
        return roles().switches() != switches;
    }

    private Duration timeLeft() {
        return client.settings.deadline().minusNanos(System.nanoTime() - startNanos);
    }

    private boolean isOverdue() {
        return timeLeft().isNegative();
    }

    private SocketTimeoutException timeout() {
        return new SocketTimeoutException("no answer within " + client.settings.deadline().toMillis() + " ms");
    }
}
