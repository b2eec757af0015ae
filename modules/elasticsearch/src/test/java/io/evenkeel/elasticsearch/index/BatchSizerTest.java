package io.evenkeel.elasticsearch.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.UnreadableResponseException;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.index.Listing.Accuracy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class BatchSizerTest {

    private static final int SMALL = 100;
    private static final int LARGE = 10_000_000;
    private static final int SEEDS = 300;

    /** A shard whose documents are only their sizes, and a reader that works like those of the product. */
    private static final class Shard implements BatchSizer.Remaining<Integer> {

        private final List<Integer> documents;
        private final Accuracy accuracy;
        private final BatchSizer sizer;
        /** The sizes of the documents in each response with content, including samples. */
        private final List<List<Integer>> responses = new ArrayList<>();
        private int listings;
        private int from;

        Shard(List<Integer> documents, Accuracy accuracy, int seed) {
            this.documents = documents;
            this.accuracy = accuracy;
            sizer = new BatchSizer(ClusterAccess.DEFAULT_BATCH_SIZE, new Random(seed));
        }

        @Override
        public boolean canMeasure() {
            return accuracy != Accuracy.UNKNOWN;
        }

        @Override
        public Listing<Integer> list(int limit) {
            listings++;
            var keys = next(limit);
            return accuracy == Accuracy.EXACT
                    ? new Listing<>(keys, keys.stream().map(documents::get).toList(), accuracy)
                    : new Listing<>(keys, Collections.nCopies(keys.size(), 0), accuracy);
        }

        private List<Integer> next(int limit) {
            return IntStream.range(from, Math.min(documents.size(), from + limit)).boxed().toList();
        }

        @Override
        public List<Integer> sample(List<Integer> keys) throws UnreadableResponseException {
            var response = keys.stream().map(documents::get).toList();
            responses.add(response);
            if (keys.size() > 1 && bytes(response) > 8 << 20) {
                throw new UnreadableResponseException("too large", null);
            }
            return response;
        }

        Shard readAll() throws ClusterException {
            while (from < documents.size()) {
                var keys = next(sizer.next(this, documents.size() - from, Storage.DEFAULT_MAX_HITS).size());
                assertThat(keys).isNotEmpty();
                try {
                    sizer.record(sample(keys));
                    from += keys.size();
                } catch (UnreadableResponseException _) {
                    sizer.shrink();
                }
            }
            return this;
        }

        long largestResponse() {
            return responses.stream().mapToLong(BatchSizerTest::bytes).max().orElseThrow();
        }
    }

    private static long bytes(List<Integer> response) {
        return response.stream().mapToLong(size -> size).sum();
    }

    /** Returns runs of random lengths, in each of which a random share of the documents has a random size. */
    private static List<Integer> anyOrder(Random random) {
        var documents = new ArrayList<Integer>();
        for (int run = 0; run < 8; run++) {
            int size = 1 << random.nextInt(4, 25);
            int oneIn = 1 << random.nextInt(8);
            IntStream.range(0, 1 + random.nextInt(1 << random.nextInt(12)))
                    .forEach(_ -> documents.add(random.nextInt(oneIn) == 0 ? size : SMALL));
        }
        return documents;
    }

    @Test
    void inAnyOrderMeasuredDocumentsFitIntoABatchOrAreReadAlone() throws ClusterException {
        for (int seed = 0; seed < SEEDS; seed++) {
            var shard = new Shard(anyOrder(new Random(seed)), Accuracy.EXACT, seed).readAll();

            assertThat(shard.responses).as("seed %d", seed)
                    .allMatch(response -> response.size() == 1 || bytes(response) <= BatchSizer.BATCH_BYTES);
        }
    }

    @Test
    void whereverARunOfLargeDocumentsBeginsNoResponseHasMoreThanAFewOfThem() throws ClusterException {
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed);
            var documents = new ArrayList<>(Collections.nCopies(1 << random.nextInt(3, 13), SMALL));
            documents.addAll(random.nextInt(documents.size() + 1),
                    Collections.nCopies(1 + random.nextInt(1 << random.nextInt(3, 11)), LARGE));

            assertThat(new Shard(documents, Accuracy.UNKNOWN, seed).readAll().responses).as("seed %d", seed)
                    .allMatch(response -> Collections.frequency(response, LARGE) <= BatchSizer.FEW);
        }
    }

    /** Samples give no guarantee for scattered documents, so this test bounds how often they miss many. */
    @Test
    void inAnyOrderSamplesRarelyMissManyLargeDocuments() throws ClusterException {
        var largest = new ArrayList<Long>();
        for (int seed = 0; seed < SEEDS; seed++) {
            var documents = anyOrder(new Random(seed)).stream().map(size -> size > 1 << 20 ? LARGE : SMALL).toList();
            largest.add(new Shard(documents, Accuracy.UNKNOWN, seed).readAll().largestResponse() / LARGE);
        }

        assertThat(largest).filteredOn(count -> count > BatchSizer.FEW).hasSizeLessThan(SEEDS / 10);
        assertThat(largest).allMatch(count -> count <= 4 * BatchSizer.FEW);
    }

    @Test
    void anIndexOfOnlyLargeDocumentsIsReadAtMostTwoAtATime() throws ClusterException {
        for (int seed = 0; seed < SEEDS; seed++) {
            var shard = new Shard(Collections.nCopies(1 + seed, LARGE), Accuracy.UNKNOWN, seed).readAll();

            assertThat(shard.largestResponse()).as("seed %d", seed).isLessThanOrEqualTo(2L * LARGE);
        }
    }

    @Test
    void aSampleFindsTheVectorsThatTheScriptDoesNotMeasure() throws ClusterException {
        var documents = new ArrayList<>(Collections.nCopies(5_000, SMALL));
        documents.addAll(Collections.nCopies(5_000, 80_000));

        assertThat(new Shard(documents, Accuracy.WITHOUT_VECTORS, 0).readAll().largestResponse())
                .isLessThan(BatchSizer.WORST_BYTES);
    }

    @ParameterizedTest
    @EnumSource
    void smallDocumentsAreReadInFullBatchesAndFewAreReadTwice(Accuracy accuracy) throws ClusterException {
        var shard = new Shard(Collections.nCopies(20_000, SMALL), accuracy, 0).readAll();

        assertThat(shard.responses.stream().mapToInt(List::size).max()).hasValue(ClusterAccess.DEFAULT_BATCH_SIZE);
        assertThat(shard.responses.stream().mapToInt(List::size).sum()).isLessThan(24_000);
        assertThat(shard.listings).isLessThan(15);
    }

    @Test
    void aFewNewDocumentsNeedNoListingAndNoSample() throws ClusterException {
        var documents = new ArrayList<>(Collections.nCopies(100, SMALL));
        var shard = new Shard(documents, Accuracy.UNKNOWN, 0).readAll();
        int requests = shard.listings + shard.responses.size();

        documents.addAll(Collections.nCopies(BatchSizer.FEW - 1, SMALL));
        shard.readAll();

        assertThat(shard.listings + shard.responses.size()).isEqualTo(requests + 1);
    }
}
