package io.evenkeel.replication.shard;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.rules.Claim;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.ForeignWriteAudit;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.Position;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads what a {@link ForeignWriteAudit} needs from a target shard. Read-only.
 *
 * @param sent the claims of the request that the target has just answered, if any
 * @param results one for each of those claims
 */
record ShardAudit(Position position, List<Claim> sent, List<TargetShard.Result> results) {

    private record Answered(Claim claim, TargetShard.Result result) {}

    /**
     * Returns the position that accounts for all writes of the shard.
     *
     * @throws ClusterException with {@link FailureCode#FOREIGN_WRITE} if another program has changed a document
     */
    Position run(TargetShard target) throws ClusterException, InterruptedException {
        long ownUpTo = position.target().ownUpTo();
        var audit = new ForeignWriteAudit(position.target());
        try (var view = target.open()) {
            view.readAbove(ownUpTo, page -> requireClaimed(page, audit, target));
            var seqNos = view.lookUp(audit.replacedIds());
            var proved = audit.conclude(view.countUpTo(ownUpTo), seqNos, view.end());
            boolean isQuiet = view.isCurrent();
            if (proved.isEmpty() || lacksAcknowledged(audit)) {
                throw FailureCode.FOREIGN_WRITE.exception("another program has deleted documents in the target");
            }
            if (!isQuiet) {
                throw FailureCode.TRANSIENT.exception("the target is still applying earlier writes");
            }
            if (!audit.explainsAll(seqNos, view.end(), findFailed(), view.term())) {
                throw FailureCode.FOREIGN_WRITE.exception(
                        "another program has written in the target, and a newer version has replaced that write");
            }
            return position.with(proved.get())
                    .needingSearchForDeletes()
                    .withUnverified(audit.findUnverified(seqNos))
                    .verified(findAcknowledged(audit));
        }
    }

    private static void requireClaimed(List<Hit> page, ForeignWriteAudit audit, TargetShard target)
            throws ClusterException {
        for (var hit : page) {
            if (hit.source() == null || !audit.accept(hit.id(), hit.seqNo(), target.digest(hit.source()))) {
                throw FailureCode.FOREIGN_WRITE
                        .exception("another program has written document " + hit.id() + " in the target");
            }
        }
    }

    private Stream<Answered> answered() {
        return IntStream.range(0, sent.size()).mapToObj(i -> new Answered(sent.get(i), results.get(i)));
    }

    private boolean lacksAcknowledged(ForeignWriteAudit audit) {
        return answered().anyMatch(each -> each.result().isApplied() && each.claim().digest() != null
                && !audit.hasSeen(each.claim().id()));
    }

    /** Returns the documents that the request has written, and that no later write has replaced. */
    private Set<String> findAcknowledged(ForeignWriteAudit audit) {
        return answered().filter(each -> audit.hasSeen(each.claim().id(), each.result().seqNo()))
                .map(each -> each.claim().id())
                .collect(Collectors.toSet());
    }

    /** A document that fails while it is indexed uses a sequence number too. Without a response, any may have. */
    private Set<String> findFailed() {
        var failed = new HashSet<>(position.rejected().keySet());
        if (sent.isEmpty()) {
            position.target().claims().stream().forEach(claim -> failed.add(claim.id()));
        }
        answered().filter(each -> !each.result().outcome().isTaken()).forEach(each -> failed.add(each.claim().id()));
        return failed;
    }
}
