package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.ClusterException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * Finds the documents that the source has deleted but the target still has. No search returns deleted documents, so
 * they are found by comparing counts.
 *
 * <p>
 * Replication writes documents in the order of the source. Both shards therefore have the same documents in the same
 * order, except that the target also has the deleted ones. If the total counts are equal, nothing was deleted, and no
 * old document is read. Otherwise the search picks documents that both shards have as <em>pivots</em>, counts the
 * <em>sections</em> between them in both shards, and descends into the sections in which the target has a surplus. Once
 * a section is small enough, its ids are looked up in the source. The order is only an optimization: if the deletes
 * that were found do not explain the whole surplus, the search reads all ids.
 *
 * <p>
 * A document that was copied a second time, as after a rewind, is <em>displaced</em>: it falls into different sections
 * in the two shards, and would hide a delete in its section of the source. The search excludes such documents from its
 * counts once it has found them.
 *
 * <p>
 * The results are only candidates, which the caller must confirm before it deletes them. Not reusable.
 */
public final class DeleteSearch {

    /**
     * How many sections are counted or listed with one request. Sharing is worthwhile, because the overhead of a
     * request exceeds the cost of a document.
     */
    private static final int SECTIONS_AT_ONCE = 100;
    private static final int PIVOTS_PER_SECTION = 6;
    private static final int FEWEST_PIVOTS = 64;

    /**
     * A section with more documents is expensive to count. It is split on its own, into only
     * {@link ShardListing#CHEAP_RANGES} parts.
     */
    private static final int LARGE_SECTION = 200_000;

    /**
     * A section is split only if it has more than this many documents per expected delete. Otherwise reading all its
     * ids costs no more than further levels of counting.
     */
    private static final int IDS_PER_DELETE = 30;

    /**
     * The maximum number of displaced documents to remember, because each search looks them all up in both shards. A
     * rewind displaces at most 10,000.
     */
    private static final int MAX_DISPLACED = 50_000;

    private final ShardListing source;
    private final ShardListing target;
    private final Set<String> displaced;
    private final ShardListing.Visitor deleted;
    private final Ignored ignoredInSource = new Ignored();
    private final Ignored ignoredInTarget = new Ignored();

    /**
     * The documents of one shard to exclude from the counts, because they would make the counts differ without a
     * delete. They are counted per sequence number, because several documents of a shrunk index can share one.
     */
    private static final class Ignored {

        private final Set<String> ids = new HashSet<>();
        private final NavigableMap<Long, Integer> counts = new TreeMap<>();

        void add(Map<String, Long> seqNos) {
            seqNos.forEach((id, seqNo) -> counts.merge(seqNo, ids.add(id) ? 1 : 0, Integer::sum));
        }

        int countIn(SeqNoRange range) {
            return counts.subMap(range.after(), false, range.upTo(), true)
                    .values()
                    .stream()
                    .mapToInt(Integer::intValue)
                    .sum();
        }
    }

    /**
     * The ranges of both shards that lie between the same two pivots. {@code surplus} is how many more documents the
     * target has.
     */
    private record Section(SeqNoRange inSource, SeqNoRange inTarget, long documents, long surplus) {

        boolean isWorthSplitting() {
            return documents > IDS_PER_DELETE * surplus;
        }

        boolean contains(long seqNoInSource, long seqNoInTarget) {
            return inSource.contains(seqNoInSource) && inTarget.contains(seqNoInTarget);
        }

        boolean isLarge() {
            return documents > LARGE_SECTION;
        }
    }

    /**
     * @param source must be opened after {@code target}, so that it contains each document that has been copied again
     *     in the meantime
     * @param displaced the ids that earlier searches of this shard have found displaced. This search updates the set
     * @param deleted receives the deleted documents as the target has them, possibly more than once
     */
    public DeleteSearch(ShardListing source, ShardListing target, Set<String> displaced, ShardListing.Visitor deleted) {
        this.displaced = displaced;
        this.source = source;
        this.target = target;
        this.deleted = deleted;
    }

    /**
     * Runs the search. Returns false if deletes cannot explain the counts, which means that the target lacks documents.
     *
     * @param position must be read before both listings were opened
     */
    public boolean run(Position position) throws ClusterException, InterruptedException {
        var rejected = List.copyOf(position.rejected().keySet());
        ignoredInSource.add(source.lookUp(rejected));
        ignoredInTarget.add(target.lookUp(rejected));
        source.list(List.of(SeqNoRange.above(position.source().copiedUpTo())),
                newer -> ignoredInTarget.add(target.lookUp(ids(newer))));
        ignoreKnownDisplaced();
        long copiedUpTo = position.source().copiedUpTo();
        long ownUpTo = position.target().ownUpTo();
        var whole = compare(SeqNoRange.upTo(copiedUpTo), source.countUpTo(copiedUpTo), SeqNoRange.upTo(ownUpTo),
                target.countUpTo(ownUpTo));
        int known;
        do {
            known = displaced.size();
            if (descend(List.of(whole)) == whole.surplus()) {
                return true;
            }
        } while (displaced.size() > known);
        return scan(List.of(whole)) == whole.surplus();
    }

    /**
     * Excludes the displaced documents from earlier searches. A document may be excluded only if both shards still have
     * it, which proves that it is neither deleted nor lost.
     */
    private void ignoreKnownDisplaced() throws ClusterException, InterruptedException {
        var inSource = source.lookUp(List.copyOf(displaced));
        var inTarget = target.lookUp(List.copyOf(inSource.keySet()));
        displaced.clear();
        inTarget.forEach((id, seqNo) -> ignoreDisplaced(id, requireNonNull(inSource.get(id)), seqNo));
    }

    private void ignoreDisplaced(String id, long seqNoInSource, long seqNoInTarget) {
        if (displaced.size() < MAX_DISPLACED && !ignoredInTarget.ids.contains(id)) {
            displaced.add(id);
            ignoredInSource.add(Map.of(id, seqNoInSource));
            ignoredInTarget.add(Map.of(id, seqNoInTarget));
        }
    }

    /** Searches the sections that have a surplus, and returns the number of deletes that it found. */
    private long descend(List<Section> sections) throws ClusterException, InterruptedException {
        long found = 0;
        for (var part : group(sections.stream().filter(section -> section.surplus() > 0).toList())) {
            var divisible = part.stream().filter(Section::isWorthSplitting).toList();
            var smaller = divisible.isEmpty() ? divisible : split(divisible);
            if (smaller.size() == divisible.size()) {
                found += scan(part);
            } else {
                found += scan(part.stream().filter(section -> !section.isWorthSplitting()).toList());
                found += descend(smaller);
            }
        }
        return found;
    }

    /**
     * Groups the sections so that each group can be handled with shared requests. A large section gets a group of its
     * own.
     */
    private static List<List<Section>> group(List<Section> sections) {
        var groups = new ArrayList<List<Section>>();
        var small = new ArrayList<Section>();
        for (var section : sections) {
            if (section.isLarge()) {
                groups.add(List.of(section));
            } else {
                small.add(section);
            }
        }
        groups.addAll(small.stream().gather(Gatherers.windowFixed(SECTIONS_AT_ONCE)).toList());
        return groups;
    }

    private List<Section> split(List<Section> sections) throws ClusterException, InterruptedException {
        int wanted = sections.getFirst().isLarge()
                ? ShardListing.CHEAP_RANGES - 1
                : Math.max(FEWEST_PIVOTS, PIVOTS_PER_SECTION * sections.size());
        var pivots = target
                .sample(sections.stream().map(Section::inTarget).toList(),
                        sections.stream().mapToLong(Section::documents).sum(), wanted)
                .stream()
                .filter(hit -> !displaced.contains(hit.id()))
                .sorted(Comparator.comparingLong(Hit::seqNo))
                .toList();
        var originals = source.lookUp(ids(pivots));
        var inSource = new ArrayList<SeqNoRange>();
        var inTarget = new ArrayList<SeqNoRange>();
        for (var section : sections) {
            inSource.add(section.inSource());
            inTarget.add(section.inTarget());
            for (var pivot : pivots) {
                long original = originals.getOrDefault(pivot.id(), -1L);
                if (inSource.getLast().contains(original) && inTarget.getLast().contains(pivot.seqNo())
                        && pivot.seqNo() < section.inTarget().upTo()) {
                    splitLast(inSource, original);
                    splitLast(inTarget, pivot.seqNo());
                }
            }
        }
        return measure(inSource, inTarget);
    }

    private static void splitLast(List<SeqNoRange> ranges, long seqNo) {
        var last = ranges.removeLast();
        ranges.add(new SeqNoRange(last.after(), seqNo));
        ranges.add(new SeqNoRange(seqNo, last.upTo()));
    }

    private List<Section> measure(List<SeqNoRange> inSource, List<SeqNoRange> inTarget)
            throws ClusterException, InterruptedException {
        var expected = source.count(inSource);
        var actual = target.count(inTarget);
        return IntStream.range(0, inSource.size())
                .mapToObj(i -> compare(inSource.get(i), expected.get(i), inTarget.get(i), actual.get(i)))
                .toList();
    }

    private Section compare(SeqNoRange inSource, long expected, SeqNoRange inTarget, long actual) {
        long documents = actual - ignoredInTarget.countIn(inTarget);
        return new Section(inSource, inTarget, documents, documents - expected + ignoredInSource.countIn(inSource));
    }

    private long scan(List<Section> sections) throws ClusterException, InterruptedException {
        var found = new AtomicLong();
        target.list(sections.stream().map(Section::inTarget).toList(), page -> {
            var existing = source.lookUp(ids(page));
            var gone = page.stream()
                    .filter(hit -> !existing.containsKey(hit.id()) && !ignoredInTarget.ids.contains(hit.id()))
                    .toList();
            for (var hit : page) {
                var original = existing.get(hit.id());
                if (original != null && sections.stream().noneMatch(each -> each.contains(original, hit.seqNo()))) {
                    ignoreDisplaced(hit.id(), original, hit.seqNo());
                }
            }
            found.addAndGet(gone.size());
            deleted.visit(gone);
        });
        return found.get();
    }

    private static List<String> ids(List<Hit> hits) {
        return hits.stream().map(Hit::id).toList();
    }
}
