package io.evenkeel.writer.repair;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.text.Counts;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.compare.Difference;
import io.evenkeel.elasticsearch.compare.FullPass;
import io.evenkeel.elasticsearch.compare.IndexResult;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.WriteFailure;
import io.evenkeel.writer.checkpoint.RecordPosition;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.repair.RepairRules.Step;
import io.evenkeel.writer.verify.ExplainedDifference;
import io.evenkeel.writer.verify.InspectedCopy;
import io.evenkeel.writer.verify.Verifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Makes both copies of a queued index equal, as far as {@link RepairRules} allows, while the writer keeps running. Not
 * reusable: create an instance for each plan or run.
 */
public final class Repair {

    private static final Duration SOURCE_CATCHES_UP_WITHIN = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(200);

    /**
     * The cluster that is authoritative for documents that have no record in the topic.
     *
     * @param isNamed true if an operator has chosen the cluster, and false if it is simply the active cluster
     */
    public record Source(ClusterId cluster, boolean isNamed) {}

    /**
     * One line of the plan.
     *
     * @param ids up to 10,000 IDs of the documents that this step leaves unchanged. Empty if the step writes
     */
    public record PlanLine(String text, List<String> ids) {}

    /**
     * The outcome of planning or running a repair.
     *
     * @param result the comparison result. If the repair was run, it describes the state afterwards
     */
    public record Outcome(IndexResult result, List<PlanLine> plan, RepairCounts repaired) {}

    private record Key(Step step, QueuedCopy target) {}

    private final Verifier verifier;
    private final @Nullable Source source;
    private final boolean deletes;
    private final Map<Key, Long> counts =
            new TreeMap<>(Comparator.comparing(Key::step).thenComparing(key -> key.target().id()));
    private final Map<Key, SortedSet<String>> left = new HashMap<>();
    private RepairCounts tally = RepairCounts.NONE;

    /**
     * Checks that a repair is safe.
     *
     * @param source the authoritative cluster, or null to repair only from the topic
     * @throws ClusterException if the repair could cause damage
     */
    public Repair(Verifier verifier, @Nullable Source source, boolean deletes)
            throws ClusterException, InterruptedException {
        this.verifier = verifier;
        this.source = source;
        this.deletes = deletes;
        var index = verifier.topic().index();
        Rewriter.requireWritable(verifier.topic().clients(), index);
        if (source != null) {
            requireCurrent(verifier.topic().clients(), new QueuedCopy(index, source.cluster()));
        }
    }

    private static void requireCurrent(WriterClients clients, QueuedCopy source)
            throws ClusterException, InterruptedException {
        var topic = clients.readTopic(source);
        var deadline = Deadline.after(SOURCE_CATCHES_UP_WITHIN);
        for (long lag = topic.lag(clients.readApplied(source)); lag > 0; lag = topic.lag(clients.readApplied(source))) {
            if (deadline.hasPassed()) {
                throw WriteFailure.Kind.REFUSED.exception(
                        "the source " + source.id() + " is " + lag + " writes behind. Let the writer catch up first");
            }
            Thread.sleep(POLL);
        }
    }

    /** Compares all documents and returns the plan, without changing any document. */
    public Outcome plan() throws ClusterException, InterruptedException {
        var found = verifier.compareAll();
        decide(found.findings());
        return new Outcome(found.result(), describe(found.weight()), tally);
    }

    /** Compares all documents, and repairs and rechecks each chunk of differences. Safe to interrupt and to repeat. */
    public Outcome run() throws ClusterException, InterruptedException {
        var remaining = verifier.compareAll(this::repair).result();
        return new Outcome(remaining, describe(1), tally);
    }

    private record Decided(ExplainedDifference finding, InspectedCopy target, Step step) {}

    /**
     * Chooses the repair step for each differing document in each copy, and counts it in the plan. Returns the steps
     * that write or delete a document.
     */
    private List<Decided> decide(List<ExplainedDifference> findings) throws InterruptedException {
        var rules = new RepairRules(verifier.topic().index(), source, deletes, verifier.topic().readTopic().starts());
        var decided = new ArrayList<Decided>();
        for (var finding : findings) {
            for (var copies : List.of(verifier.copies(), verifier.copies().reversed())) {
                rules.decide(finding, copies.getFirst(), copies.getLast())
                        .ifPresent(step -> decided.add(new Decided(finding, copies.getFirst(), step)));
            }
        }
        decided.forEach(this::note);
        return decided.stream().filter(each -> each.step().writes()).toList();
    }

    private void note(Decided decided) {
        var key = new Key(decided.step(), decided.target().copy());
        counts.merge(key, 1L, Long::sum);
        var ids = left.computeIfAbsent(key, _ -> new TreeSet<>());
        if (!decided.step().writes() && ids.size() < FullPass.CHUNK) {
            ids.add(decided.finding().difference().id().toString());
        }
    }

    private List<PlanLine> describe(double weight) {
        var lines = new ArrayList<PlanLine>();
        counts.forEach((key,
                count) -> lines.add(new PlanLine(
                        key.step()
                                .describe((weight > 1 ? "about " : "")
                                        + Counts.exact(Math.round(count * weight), "document"), key.target()),
                        List.copyOf(requireNonNull(left.get(key))))));
        return lines;
    }

    private void repair(List<Difference> differences) throws ClusterException, InterruptedException {
        var findings = verifier.consultTopic(differences);
        // Called only as a check: it throws if a copy has started a new generation, as after a restore, since it was
        // inspected.
        verifier.readApplied();
        var fromTopic = new HashMap<String, List<InspectedCopy>>();
        var fromSource = new HashMap<String, List<InspectedCopy>>();
        var records = new HashSet<RecordPosition>();
        var surplus = new HashSet<String>();
        for (var decided : decide(findings.list())) {
            String id = decided.finding().difference().id().id();
            boolean isCopy = decided.step() == Step.COPY || decided.step() == Step.DELETE_AS_IN_SOURCE;
            (isCopy ? fromSource : fromTopic).computeIfAbsent(id, _ -> new ArrayList<>()).add(decided.target());
            if (!isCopy) {
                records.add(requireNonNull(decided.finding().truth()).position());
            } else if (decided.step() == Step.DELETE_AS_IN_SOURCE) {
                surplus.add(id);
            }
        }
        tally = tally.plus(new Rewriter(verifier, fromTopic, findings.ends()).fromTopic(records));
        for (var copy : verifier.copies()) {
            if (source != null && copy.cluster().equals(source.cluster())) {
                tally = tally.plus(new Rewriter(verifier, fromSource, findings.ends()).fromCopy(copy, surplus));
            }
        }
    }
}
