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
import java.util.stream.Stream;

/**
 * Finds the documents that the source has deleted, which no search shows. Both shards have the same documents in the
 * same order, and the target has the deleted ones too. So it counts both between common documents, and descends where
 * the target has more. If the whole shards have equal counts, nothing was deleted, and it reads no old document. The
 * order only saves time: if that does not explain the difference, it reads all ids. Not reusable.
 *
 * <p>
 * A document that was copied again, as after a rewind, is <em>displaced</em>: it is in another section of the target
 * than of the source, and would hide a delete in the latter. The search leaves such documents out once it has met them.
 */
public final class DeleteSearch {

    /** A request costs more than a document, so each one serves so many sections. */
    private static final int SECTIONS_AT_ONCE = 100;
    private static final int PIVOTS_PER_SECTION = 6;
    private static final int FEWEST_PIVOTS = 64;

    /** A larger section is split by itself into {@link Listing#CHEAP_RANGES}, because counting it is expensive. */
    private static final int LARGE_SECTION = 200_000;

    /** Reading so many ids costs about as much as further levels of counting. */
    private static final int IDS_PER_DELETE = 30;

    /** Each search looks them up in both shards. A rewind displaces at most 10,000 documents. */
    private static final int MAX_DISPLACED = 50_000;

    private final Listing source;
    private final Listing target;
    private final Set<String> displaced;
    private final Listing.Visitor deleted;
    private final Ignored ignoredInSource = new Ignored();
    private final Ignored ignoredInTarget = new Ignored();

    /** The documents that would make the counts differ without a delete. After a shrink, some share a number. */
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

    /** Both shards between the same two documents. */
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
     * @param source opened after {@code target}, so that it knows each document that has been copied again meanwhile
     * @param displaced the ids that earlier searches of this shard have found displaced. This search updates the set
     * @param deleted gets the documents as the target has them, some perhaps twice
     */
    public DeleteSearch(Listing source, Listing target, Set<String> displaced, Listing.Visitor deleted) {
        this.displaced = displaced;
        this.source = source;
        this.target = target;
        this.deleted = deleted;
    }

    /**
     * Returns false if the target lacks documents.
     *
     * @param position read before both listings were opened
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

    /** Only a document that both shards still have may be ignored, because it is neither deleted nor lost. */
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

    /** Returns how many it has found. */
    private long descend(List<Section> sections) throws ClusterException, InterruptedException {
        long found = 0;
        for (var part : group(sections.stream().filter(section -> section.surplus() > 0).toList())) {
            var divisible = part.stream().filter(Section::isWorthSplitting).toList();
            var smaller = divisible.isEmpty() ? divisible : split(divisible);
            found += smaller.size() == divisible.size()
                    ? scan(part)
                    : scan(part.stream().filter(section -> !section.isWorthSplitting()).toList()) + descend(smaller);
        }
        return found;
    }

    /** The sections that share their requests. */
    private static List<List<Section>> group(List<Section> sections) {
        return Stream.concat(sections.stream().filter(Section::isLarge).map(List::of),
                sections.stream().filter(section -> !section.isLarge()).gather(Gatherers.windowFixed(SECTIONS_AT_ONCE)))
                .toList();
    }

    private List<Section> split(List<Section> sections) throws ClusterException, InterruptedException {
        int wanted = sections.getFirst().isLarge()
                ? Listing.CHEAP_RANGES - 1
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
