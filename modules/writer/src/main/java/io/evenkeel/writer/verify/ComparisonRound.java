package io.evenkeel.writer.verify;

import io.evenkeel.core.facts.Coverage;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.compare.Difference;
import io.evenkeel.elasticsearch.compare.FullPass;
import io.evenkeel.elasticsearch.compare.IndexPair;
import io.evenkeel.elasticsearch.compare.IndexResult;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.DocumentReader;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.checkpoint.CheckpointLog;
import io.evenkeel.writer.checkpoint.Verification;
import io.evenkeel.writer.checkpoint.Verification.Known;
import io.evenkeel.writer.rejected.RejectedWrites;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One comparison of a queued index. Not reusable: create an instance for each comparison.
 *
 * <p>
 * Except in a full pass, it reads only a few of the unchanged documents. It combines three checks, and reports the
 * worst result:
 * <ul>
 * <li>The document counts reveal deleted documents.
 * <li>The changes since the last comparison reveal modified documents. A difference is remembered until the document is
 * equal again.
 * <li>A random sample estimates the percentage of wrong documents among the rest.
 * </ul>
 */
final class ComparisonRound {

    /**
     * How many IDs of differing or lost documents are carried over to the next comparison. It is small, because they
     * are part of every result that is stored in Kafka.
     */
    private static final int KNOWN_IDS = 50;

    @FunctionalInterface
    interface Filter {
        List<Difference> keep(List<Difference> differences) throws ClusterException, InterruptedException;
    }

    /**
     * The document counts of both copies.
     *
     * @param inFlight the number of writes in flight, which can explain a difference of up to that size
     */
    private record Counted(IndexPair.Sizes all, IndexPair.Sizes inScope, long inFlight) {

        /**
         * Returns how many more documents the primary has. Writes in flight and duplicated log lines allow a range of
         * values, and this picks the one closest to the expected value.
         */
        long surplusNear(long expected, long doubled) {
            return Math.clamp(expected, inScope.surplusLeft() - inFlight - Math.max(0, doubled),
                    inScope.surplusLeft() + inFlight - Math.min(0, doubled));
        }

        /**
         * Returns how many more documents the primary has. It keeps the value of the previous comparison while that is
         * still possible, so that writes in flight do not resolve the alert.
         */
        long surplusAfter(Known before) {
            return surplusNear(before.surplus(), before.doubled()) == before.surplus()
                    ? before.surplus()
                    : surplusNear(0, before.doubled());
        }
    }

    /**
     * The intermediate result of comparing documents. The numbers mean the same as in {@link Known} and
     * {@link IndexResult}.
     *
     * @param sampled the sample size, or null if all documents were compared
     */
    private record Draft(@Nullable Long sampled, List<ExplainedDifference> findings, Estimate estimate, long known,
            long surplus, long doubled, long inFlight) {}

    private final Instant startedAt = Instant.now();
    private final Verifier verifier;
    private final QueuedIndex index;
    private final CheckpointLog log;
    private final Changes changes;
    private final @Nullable Verification last;
    private final Known before;
    private long fullPasses;
    private List<Long> offsets = List.of();
    private List<Long> letterOffsets;

    ComparisonRound(Verifier verifier) throws ClusterException {
        this.verifier = verifier;
        index = verifier.topic().index();
        log = verifier.topic().clients().checkpoints();
        var published = log.verification(index);
        fullPasses = published.map(Verification::fullPasses).orElse(0L);
        last = published
                .filter(found -> verifier.copies()
                        .stream()
                        .allMatch(copy -> found.about(copy.copy(), copy.inspection().checkpoint()).isPresent()))
                .orElse(null);
        before = last == null
                ? new Known(List.of(), 0, 0, 0, List.of(), new RejectedWrites(verifier.topic().clients()).origin())
                : last.known();
        letterOffsets = before.letterOffsets();
        changes = new Changes(verifier);
    }

    IndexResult follow(Duration sampleEvery) throws ClusterException, InterruptedException {
        var counted = count();
        offsets = verifier.recheck().offsets();
        if (last != null) {
            changes.readWrites(last);
            letterOffsets = changes.readRejections(letterOffsets);
        }
        changes.ids().addAll(before.ids());
        var changed = verifier.recheck().confirm(verifier.pair().findSuspects(List.copyOf(changes.ids())));
        if (last != null && changed.isEmpty() && counted.surplusAfter(before) == 0
                && canKeepSample(last, sampleEvery)) {
            var unchanged =
                    new Draft(last.result().coverage().sampled(), List.of(), Estimate.NONE, 0, 0, before.doubled(), 0);
            return publish(counted, unchanged, RecentWrites.NONE, last.sampledAt());
        }
        return publish(counted, sample(counted, changed), RecentWrites.check(verifier, last), startedAt);
    }

    private boolean canKeepSample(Verification previous, Duration sampleEvery) {
        var result = previous.result();
        return result.differing() == 0 && result.lostInBoth() == 0 && result.isConclusive()
                && startedAt.isBefore(previous.sampledAt().plus(sampleEvery))
                && (changes.isComplete() || result.coverage().sampled() != null);
    }

    private Draft sample(Counted counted, List<Difference> changed) throws ClusterException, InterruptedException {
        var sample = verifier.pair().sample();
        var drawn = verifier.recheck().confirm(sample.suspects());
        long inFlight = Difference.count(sample.suspects()) - Difference.count(drawn);
        long documents = counted.inScope().larger();
        if (sample.size() == null) {
            return ofAll(counted, verifier.consultRecent(drawn, documents), 1, inFlight);
        }
        var weights = drawn.stream().collect(Collectors.toMap(Difference::id, Difference::weight));
        var findings = verifier.consultRecent(
                Stream.concat(drawn.stream(), changed.stream().filter(each -> !weights.containsKey(each.id())))
                        .toList(),
                documents);
        // Extrapolate: if half of the remembered IDs still differ, so do half of the differences that they represent.
        long remaining = changed.stream().filter(each -> before.ids().contains(each.id())).count();
        long known = Math.max(findings.size(), remaining == 0 ? 0 : before.count() * remaining / before.ids().size());
        long surplus = counted.surplusAfter(before);
        var copies = verifier.copies();
        var estimate = Estimate.of(copies, findings, finding -> weights.getOrDefault(finding.difference().id(), 0.0))
                .max(Estimate.scaled(copies, findings, known))
                .max(Estimate.ofSurplus(copies, findings, surplus));
        return new Draft(sample.size(), findings, estimate, known, surplus, before.doubled(), inFlight);
    }

    Verifier.FullResult compareAll(Filter filter) throws ClusterException, InterruptedException {
        offsets = verifier.readApplied();
        var reservoir = new Reservoir<DocumentId>(FullPass.CHUNK);
        verifier.recheck().takeExcused();
        new FullPass(verifier.pair(), verifier.recheck(), verifier.topic().progress())
                .run(differences -> filter.keep(differences).forEach(found -> reservoir.add(found.id())));
        var counted = count();
        var differences = verifier.findAgain(reservoir.items().stream().distinct().toList());
        var findings =
                differences.isEmpty() ? List.<ExplainedDifference>of() : verifier.consultTopic(differences).list();
        var draft = ofAll(counted, findings, reservoir.weight(), verifier.recheck().takeExcused());
        var recent = RecentWrites.check(verifier, last);
        // Read the number of full passes again, because another one may have finished in the meantime.
        fullPasses = log.verification(index).map(Verification::fullPasses).orElse(0L) + 1;
        return new Verifier.FullResult(publish(counted, draft, recent, startedAt), findings, reservoir.weight());
    }

    /**
     * Builds the result after all document IDs were compared. In append mode, any remaining difference in the document
     * counts is attributed to duplicated log lines.
     */
    private Draft ofAll(Counted counted, List<ExplainedDifference> findings, double weight, long inFlight) {
        var estimate = Estimate.of(verifier.copies(), findings, _ -> weight);
        long surplus =
                Math.round(weight * findings.stream().mapToLong(finding -> finding.difference().surplusLeft()).sum());
        long doubled = index.appends() && weight == 1 ? counted.surplusNear(surplus, 0) - surplus : 0;
        return new Draft(null, findings, estimate, estimate.differing(), surplus, doubled, inFlight);
    }

    private Counted count() throws ClusterException, InterruptedException {
        var pair = verifier.pair();
        verifier.recheck().begin();
        var inScope = pair.count();
        var all = verifier.comparedSince().isEmpty()
                ? inScope
                : new IndexPair.Sizes(pair.left().count(DocumentReader.ALL), pair.right().count(DocumentReader.ALL));
        return new Counted(all, inScope, verifier.topic().readTopic().lag(verifier.recheck().offsets()));
    }

    private IndexResult publish(Counted counted, Draft draft, RecentWrites recent, Instant sampledAt)
            throws ClusterException, InterruptedException {
        // Called only as a check: it throws if a copy has started a new generation, as after a restore, during the
        // comparison.
        verifier.readApplied();
        var all = counted.all();
        var coverage = new Coverage(all.larger(), 0, draft.sampled())
                .without(Math.max(0, all.larger() - counted.inScope().larger()) + verifier.pair().unread());
        var result = new IndexResult(all.left(), all.right(), coverage, draft.estimate().differing(), draft.inFlight(),
                recent.lost().size(), Stream.concat(describe(draft), recent.describe(index)).toList(), List.of());
        var copies = new HashMap<String, Verification.Copy>();
        for (var copy : verifier.copies()) {
            int side = verifier.copies().indexOf(copy);
            copies.put(copy.cluster().value(), new Verification.Copy(copy.generation(),
                    draft.estimate().wrong().get(side), draft.estimate().lacking().get(side), changes.seqNos(copy)));
        }
        var known = new Known(pick(draft.findings().stream().map(finding -> finding.difference().id())), draft.known(),
                draft.surplus(), draft.doubled(), pick(recent.lost().stream()), letterOffsets);
        log.publish(index, new Verification(startedAt, fullPasses, sampledAt, offsets, result, copies, known));
        return result;
    }

    private static <T> List<T> pick(Stream<T> ids) {
        var picked = new Reservoir<T>(KNOWN_IDS);
        ids.forEach(picked::add);
        return picked.items();
    }

    private Stream<String> describe(Draft draft) {
        return draft.findings().isEmpty() && draft.surplus() != 0
                ? Stream.of(IndexResult.describeSurplus(draft.surplus(), index.primary(), index.standby()))
                : draft.findings().stream().limit(IndexResult.EXAMPLES).map(this::describe).sorted();
    }

    private String describe(ExplainedDifference finding) {
        String right = verifier.copies()
                .stream()
                .filter(copy -> !finding.countsAgainst(copy))
                .map(copy -> copy.cluster().value())
                .findFirst()
                .orElse("neither");
        return finding.difference().describe(index.primary(), index.standby())
                + (finding.truth() == null ? "" : ". According to the writes in Kafka, " + right + " is correct");
    }
}
