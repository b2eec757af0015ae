package io.evenkeel.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.elasticsearch.ClusterException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DeleteSearchTest {

    /** A shard in memory. */
    private static final class Shard implements ShardListing {

        final TreeMap<Long, String> bySeqNo = new TreeMap<>();
        final Map<String, Long> byId = new HashMap<>();
        final Random random;
        long maxSeqNo = -1;
        int listed;
        int aggregated;

        Shard(Random random) {
            this.random = random;
        }

        void delete(String id) {
            Optional.ofNullable(byId.remove(id)).ifPresent(bySeqNo::remove);
            maxSeqNo++;
        }

        void write(String id) {
            delete(id);
            byId.put(id, maxSeqNo);
            bySeqNo.put(maxSeqNo, id);
        }

        private List<Hit> hits(SeqNoRange range) {
            return bySeqNo.subMap(range.after(), false, range.upTo(), true)
                    .entrySet()
                    .stream()
                    .map(each -> new Hit(each.getValue(), null, each.getKey(), 1, 1, null))
                    .toList();
        }

        @Override
        public long countUpTo(long seqNo) {
            return bySeqNo.headMap(seqNo, true).size();
        }

        @Override
        public List<Long> count(List<SeqNoRange> ranges) {
            aggregated +=
                    ranges.size() > CHEAP_RANGES ? ranges.stream().mapToInt(range -> hits(range).size()).sum() : 0;
            return ranges.stream().map(range -> (long) hits(range).size()).toList();
        }

        @Override
        public List<Hit> sample(List<SeqNoRange> ranges, long documents, int size) {
            var all = ranges.stream().flatMap(range -> hits(range).stream()).toList();
            return random.ints(size, 0, all.size()).distinct().mapToObj(all::get).toList();
        }

        @Override
        public Map<String, Long> lookUp(List<String> ids) {
            return ids.stream().filter(byId::containsKey).collect(Collectors.toMap(id -> id, byId::get));
        }

        @Override
        public void list(List<SeqNoRange> ranges, Visitor visitor) throws ClusterException, InterruptedException {
            for (var range : ranges) {
                listed += hits(range).size();
                visitor.visit(hits(range));
            }
        }
    }

    private final Random random = new Random(0);
    private final Shard source = new Shard(random);
    private final Shard target = new Shard(random);
    private final Map<String, Position.Rejected> rejected = new HashMap<>();
    private final Set<String> found = new TreeSet<>();
    private final Set<String> displaced = new HashSet<>();
    private long copiedUpTo = -1;

    private Position copy() {
        source.bySeqNo.tailMap(copiedUpTo, false)
                .values()
                .stream()
                .filter(id -> !rejected.containsKey(id))
                .forEach(target::write);
        copiedUpTo = source.maxSeqNo;
        return new Position(new Position.Source("a", 1, copiedUpTo, copiedUpTo, copiedUpTo, -1),
                new Position.Target("b", target.maxSeqNo, 0, Claims.NONE), rejected, List.of(), null, null, null);
    }

    private boolean search(Position position) throws Exception {
        return new DeleteSearch(source, target, displaced, hits -> hits.forEach(hit -> found.add(hit.id())))
                .run(position);
    }

    private void fill(int documents) {
        IntStream.range(0, documents).forEach(id -> source.write("" + id));
        var _ = copy();
    }

    @Test
    void aFewDeletesAreFoundWithoutReadingAllIds() throws Exception {
        fill(50_000);
        List.of("0", "777", "49999").forEach(source::delete);

        assertThat(search(copy())).isTrue();

        assertThat(found).containsExactly("0", "49999", "777");
        assertThat(target.listed).isLessThan(1_000);
    }

    @Test
    void equalCountsProveThatUpdatesHaveDeletedNothing() throws Exception {
        fill(5_000);
        IntStream.range(0, 10).forEach(_ -> source.write("7"));

        assertThat(search(copy())).isTrue();

        assertThat(target.listed + target.aggregated).isZero();
    }

    @Test
    void aLargeShardIsNarrowedDownWithPlainCounts() throws Exception {
        fill(250_000);
        source.delete("777");

        assertThat(search(copy())).isTrue();

        assertThat(found).containsExactly("777");
        assertThat(source.aggregated).isLessThan(125_000);
    }

    @Test
    void guessesAreSpreadOverAllRanges() {
        var ranges = List.of(new SeqNoRange(-1, 99), new SeqNoRange(499, 499), new SeqNoRange(999, 1_299));

        assertThat(SeqNoRange.spread(ranges, 4, random)).map(number -> number / 100).containsExactly(0L, 10L, 11L, 12L);
        assertThat(SeqNoRange.spread(List.of(new SeqNoRange(4, 7)), 64, random)).containsExactly(5L, 6L, 7L);
    }

    @Test
    void aDocumentOutOfOrderHidesNoDelete() throws Exception {
        fill(5_000);
        target.write("100");
        source.delete("101");

        assertThat(search(copy())).isTrue();

        assertThat(found).containsExactly("101");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void documentsThatARewindHasCopiedAgainCauseNoFullScan(boolean hasReversedSince) throws Exception {
        fill(100_000);
        random.ints(100, 0, 100_000).forEach(id -> (hasReversedSince ? source : target).write("" + id));
        copiedUpTo = source.maxSeqNo;
        for (String id : List.of("777", "50000", "99999")) {
            target.listed = 0;
            found.clear();
            source.delete(id);

            assertThat(search(copy())).isTrue();

            assertThat(found).containsExactly(id);
            assertThat(target.listed).as("only the first search learns of them")
                    .isLessThan(id.equals("777") ? 20_000 : 500);
            target.delete(id);
        }
    }

    @Test
    void aDocumentThatWasOutOfOrderCanBeDeletedToo() throws Exception {
        aDocumentOutOfOrderHidesNoDelete();
        source.delete("100");

        assertThat(search(copy())).isTrue();

        assertThat(found).containsExactly("100", "101");
    }

    @Test
    void aDocumentThatTheTargetLacksIsReported() throws Exception {
        fill(10);
        target.delete("3");

        assertThat(search(copy())).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void itFindsExactlyTheDeletedDocumentsWhileOthersAreWrittenRejectedAndCopied(int seed) throws Exception {
        random.setSeed(seed);
        fill(4_000);
        random.ints(5, 0, 5_000).forEach(id -> rejected.put("" + id, new Position.Rejected(null, null)));
        rejected.keySet().forEach(source::write);
        random.ints(1L << random.nextInt(8), 0, 4_000).forEach(id -> target.write("" + id));
        random.ints(2_000, 0, 5_000).forEach(id -> source.write("" + id));
        random.ints(1L << random.nextInt(8), 0, 4_000).forEach(id -> source.delete("" + id));
        var position = copy();
        random.ints(200, 0, 5_000).forEach(id -> source.write("" + id));
        var _ = copy();
        random.ints(200, 0, 5_000).forEach(id -> source.write("" + id));

        assertThat(search(position)).isTrue();

        assertThat(found).containsExactlyInAnyOrderElementsOf(target.byId.keySet()
                .stream()
                .filter(id -> !source.byId.containsKey(id) && !rejected.containsKey(id))
                .toList());
    }
}
