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
 * One call by the application, with all of its attempts. It tries the active cluster until the deadline. Some reads may
 * also fall back to the passive cluster once, and a search may then be served from the stale cache.
 *
 * <p>
 * Each step starts only after the previous step has finished, so the steps need no lock. Other threads only terminate
 * the current {@link AddressExchange}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // runStep passes every failure on to the result.
final class Call {
    private record Attempt(AddressExchange exchange, ClusterConnection side, Address address, int switches,
            boolean isFallback, Instant startedAt) {}

    private record Blocked(Failure failure, int switches) {}

    /** The time between two attempts of a blocked write. The client looks up DNS at the same interval. */
    private static final Duration BLOCKED_PAUSE = Duration.ofMillis(500);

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
    /** The error to return if the fallback fails too. Null if the search fell back only because of a failed probe. */
    private volatile @Nullable Outcome firstError;
    /** The last attempt that a write block has rejected as a whole, or null if there was none. */
    private volatile @Nullable Blocked blocked;
    private int attempts;
    private int failures;

    /**
     * @param pinnedAt how often the active cluster had changed when {@link FailoverClient#pinned} was called; empty if
     *     the client is not pinned
     */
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

    /** Completes with a response of any status, or with a failure. */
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

    /** Fails the call immediately. */
    void abort(IOException reason) {
        stopSending(reason);
        var attempt = current;
        if (attempt == null) {
            start();
        } else {
            attempt.exchange().fail(reason);
        }
    }

    /**
     * Terminates the current attempt if the deadline has passed, or if the call should move to another address or
     * cluster. Must be called several times per second.
     */
    void supervise(Instant now) {
        var attempt = current;
        if (attempt == null) {
            return;
        }
        attempt.side().onWaiting(attempt.address(), attempt.startedAt(), now);
        if (isOverdue()) {
            attempt.exchange().fail(timeout());
        } else if (shouldLeave(attempt)) {
            // A write that was already sent is not withdrawn, because only its response shows whether it was applied.
            attempt.exchange().withdraw(kind.isRead());
        }
    }

    /**
     * Returns whether to abandon the attempt. Without an alternative, a call keeps waiting for an address that is down,
     * because the node may only be paused.
     */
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
        // Check the DNS age before reading the roles, because a lookup updates the roles before it updates the age.
        boolean mustWait = mustWaitForDns();
        var roles = roles();
        var reason = abortReason;
        var rejected = blocked;
        if (reason != null) {
            result.complete(new Failure(new NotSentException(reason.toString(), reason)));
        } else if (pinnedAt.orElse(roles.switches()) != roles.switches()) {
            finish(new Failure(new ClusterSwitchedException()));
        } else if (rejected != null && rejected.switches() != roles.switches() && request.isConditional()) {
            // In the other cluster, the same sequence number can belong to a newer version of the document.
            finish(rejected.failure());
        } else if (mustWait) {
            client.schedule(this::start, Dispatcher.TICK);
        } else {
            sendTo(roles);
        }
    }

    private void sendTo(Roles roles) {
        var side = roles.active();
        if (side != null && !side.isUpFor(kind)) {
            if (awaitsFallbackAlias()) {
                client.schedule(this::start, Dispatcher.TICK);
                return;
            }
            // If every address of the active cluster is down and no cached response exists, fall back even to a passive
            // cluster that fails its probes. It may only be slow.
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
            finish(Failure.notSent(side.cluster() + " has not responded for over " + deadline.toMillis() + " ms"));
        } else {
            attempt(side, address, roles.switches(), false);
        }
    }

    private @Nullable ClusterConnection readableSide(Roles roles) {
        var other = roles.other();
        return mayFallBack && other != null && other.isReadable() ? other : null;
    }

    /**
     * Returns whether to wait for a check of the fallback alias. After the process was suspended, the state of the
     * alias is unknown until the next check completes.
     */
    private boolean awaitsFallbackAlias() {
        var other = roles().other();
        return mayFallBack && other != null && !other.isFallbackAliasKnown() && !isOverdue();
    }

    private boolean canFallBack(boolean evenIfDown) {
        return chooseFallback(readableSide(roles()), evenIfDown) != null;
    }

    private @Nullable Address chooseFallback(@Nullable ClusterConnection other, boolean evenIfDown) {
        var address = other == null ? null : other.choose(kind, tried);
        return address == null || tried.contains(address) || (address.isDownFor(kind) && !evenIfDown) ? null : address;
    }

    /** Tries to send the request to the passive cluster, and returns whether it did. */
    private boolean fallBack(Roles roles, boolean evenIfDown) {
        var other = readableSide(roles);
        var address = chooseFallback(other, evenIfDown);
        if (other == null || address == null) {
            return false;
        }
        attempt(other, address, roles.switches(), true);
        return true;
    }

    private void attempt(ClusterConnection side, Address address, int switches, boolean isFallback) {
        var exchange = new AddressExchange(() -> abortReason == null
                && (isFallback ? side.isReadable() : !mustWaitForDns() && !hasSwitchedSince(switches)));
        var attempt = new Attempt(exchange, side, address, switches, isFallback, client.clock.instant());
        if (attempts++ > 0) {
            client.meters.countRetry();
        }
        current = attempt;
        if (!kind.isRead()) {
            side.pool().closeStale();
        }
        exchange.outcome().thenAccept(outcome -> onEnd(attempt, outcome));
        var reason = abortReason;
        if (reason == null) {
            var outgoing = isFallback ? request.forFallback(kind) : request;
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
        var block = kind == RequestKind.DOCUMENT_WRITE ? BlockedWrites.of(request, outcome) : BlockedWrites.NONE;
        if (block != BlockedWrites.NONE) {
            runStep(() -> afterBlock(attempt, block, (BufferedResponse) outcome));
            return;
        }
        if (!kind.isRead() && outcome instanceof BufferedResponse answer && answer.statusCode() / 100 == 2) {
            attempt.address().health().onWriteSucceeded();
        }
        if (outcome instanceof Withdrawn) {
            // The address was only slow, so it is not marked as tried and remains available as a last resort.
            current = null;
        } else if (kind.canRepeatAfter(outcome)) {
            tried.add(attempt.address());
            // Clear the attempt only if it can be repeated. Otherwise abort() could report a sent write as not sent.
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

    /**
     * Repeats a blocked write until traffic has moved or the block is gone. The retry budget does not apply, because a
     * block rejects all writes at once. The last attempt leaves time for its response, so that the caller learns for
     * certain that nothing was applied.
     */
    private void afterBlock(Attempt attempt, BlockedWrites block, BufferedResponse response) {
        var failure = new Failure(new WriteBlockedException(block, response));
        if (block == BlockedWrites.PART || abortReason != null
                || timeLeft().compareTo(BLOCKED_PAUSE.multipliedBy(2)) < 0) {
            finish(failure);
            return;
        }
        blocked = new Blocked(failure, attempt.switches());
        current = null;
        retry(BLOCKED_PAUSE);
    }

    private void afterActive(Attempt attempt, Outcome outcome) {
        if (outcome instanceof Withdrawn) {
            send();
        } else if (isOverdue() || !(kind.canRepeatAfter(outcome) || isWorthMoving(outcome))) {
            finish(outcome);
        } else if (awaitsFallbackAlias() && !outcome.hasStatus(429)) {
            client.schedule(() -> runStep(() -> afterActive(attempt, outcome)), Dispatcher.TICK);
        } else if (!kind.canRepeatAfter(outcome)) {
            // Do not retry on this cluster. Keep the response, to return it if the fallback fails.
            firstError = outcome;
            if (!fallBack(roles(), false)) {
                finish(outcome);
            }
        } else if (hasSwitchedSince(attempt.switches())) {
            // The active cluster has changed, and the new one has not received this call, so no backoff is needed.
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

    /**
     * Returns whether the response justifies a fallback. A 401 does not if the call has its own credentials, because
     * they may really be wrong. Only the probe can show that the cluster is at fault.
     */
    private boolean isWorthMoving(Outcome outcome) {
        return mayFallBack && outcome instanceof BufferedResponse answer
                && !(answer.hasStatus(401) && request.hasCredentials())
                && kind.judge(request, answer) == ResponseVerdict.FAILED;
    }

    private void afterFallback(Attempt attempt, Outcome outcome) {
        if (outcome instanceof BufferedResponse answer && kind.judge(request, answer) == ResponseVerdict.COMPLETE) {
            attempt.side().onSearchAnswered();
            boolean isDocument = request.path().contains("/_source/");
            finish((isDocument ? answer : answer.withForeignTerms()).from(answer.source().asFallback()));
            return;
        }
        // Try another address of the passive cluster only if this attempt was withdrawn or never sent.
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
        boolean isPartial = cached != null && last.hasStatus(200)
                && kind.judge(request, (BufferedResponse) last) == ResponseVerdict.FAILED;
        var stale = last.isUnavailable() || isPartial ? staleAnswer() : null;
        if (cached != null && last instanceof BufferedResponse answer) {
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

    private @Nullable BufferedResponse staleAnswer() {
        return cached == null ? null : cached.get();
    }

    /**
     * Returns whether to wait for a new DNS lookup. A call reserves half of its deadline for the last known addresses.
     */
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
        return new SocketTimeoutException("no response within " + client.settings.deadline().toMillis() + " ms");
    }
}
