package io.evenkeel.core.action;

import io.evenkeel.core.action.Command.FailOver;
import io.evenkeel.core.cluster.ServiceId;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Decides by the known outcomes of a request what to do with it:
 *
 * <pre>
 * no outcome                -> Claim attempt 1
 * final outcome             -> Skip
 * STARTED, lease valid      -> WaitUntil the lease expires
 * STARTED, lease expired    -> Recover: claim the next attempt, which reads AWS first
 * </pre>
 *
 * The highest attempt counts. A late end of attempt 1 by a slow former owner does not end attempt 2. All times are
 * broker times. Not thread-safe, except {@link #newestVersion}.
 */
public final class ClaimLedger {

    private final Map<String, ActionOutcome> newest = new HashMap<>();
    private final Map<ServiceId, Long> serviceVersions = new ConcurrentHashMap<>();
    private final Set<String> unreadable = new HashSet<>();

    /** What to do with a request. */
    public sealed interface Verdict {

        /** No outcome is known: claim attempt 1. */
        record Claim() implements Verdict {}

        /** The lease of the owner expired without an end: claim this attempt. */
        record Recover(int attempt) implements Verdict {}

        record WaitUntil(Instant leaseEnd) implements Verdict {}

        record Skip(String reason) implements Verdict {}
    }

    /** Order and duplicates do not matter. */
    public void observe(ActionOutcome outcome) {
        var request = outcome.request();
        newest.merge(request.id(), outcome, ClaimLedger::newer);
        if (request.command().change() instanceof FailOver over) {
            serviceVersions.merge(over.service(), over.serviceVersion(), Math::max);
        }
    }

    /** An outcome that can't be decoded may have been a claim or an end, so its request is always skipped. */
    public void observeUnreadable(String requestId) {
        unreadable.add(requestId);
    }

    public Verdict decide(ActionRequest request, Instant now) {
        if (unreadable.contains(request.id())) {
            return new Verdict.Skip("one of its outcomes can't be decoded");
        }
        var known = newest.get(request.id());
        if (known == null) {
            return new Verdict.Claim();
        }
        if (known.status().isEnd()) {
            return new Verdict.Skip("ended as " + known.status() + " in attempt " + known.attempt());
        }
        return now.isBefore(known.leaseExpiresAt())
                ? new Verdict.WaitUntil(known.leaseExpiresAt())
                : new Verdict.Recover(known.attempt() + 1);
    }

    /** The outcome that counts for the request; empty when there is none. */
    public Optional<ActionOutcome> newest(String requestId) {
        return Optional.ofNullable(newest.get(requestId));
    }

    /** Claimed requests without an end, oldest first. */
    public List<ActionRequest> unfinished(Predicate<ActionRequest> mine) {
        return newest.values()
                .stream()
                .filter(outcome -> !outcome.status().isEnd() && !unreadable.contains(outcome.request().id()))
                .sorted(Comparator.comparing(ActionOutcome::at))
                .map(ActionOutcome::request)
                .filter(mine)
                .toList();
    }

    /** The newest version in any outcome of the service; 0 when there is none. */
    public long newestVersion(ServiceId service) {
        return serviceVersions.getOrDefault(service, 0L);
    }

    private static ActionOutcome newer(ActionOutcome known, ActionOutcome next) {
        if (next.attempt() != known.attempt()) {
            return next.attempt() > known.attempt() ? next : known;
        }
        return known.status().isEnd() ? known : next;
    }
}
