package io.evenkeel.elasticsearch.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BatchSizerTest {

    private static final int SMALL = 100;
    private static final int LARGE = 1_000_000;

    /** The sizes of the documents in each response, including those to samples. */
    private final List<List<Integer>> responses = new ArrayList<>();

    private void readAll(List<Integer> documents, int maxSize) throws ClusterException {
        var sizer = new BatchSizer(maxSize);
        for (int from = 0; from < documents.size();) {
            var rest = documents.subList(from, documents.size());
            int size = sizer.next(limit -> IntStream.range(0, Math.min(limit, rest.size())).boxed().toList(),
                    sample -> respond(sample.stream().map(rest::get).toList()));
            sizer.record(respond(rest.subList(0, Math.min(size, rest.size()))));
            from += size;
        }
    }

    private List<Integer> respond(List<Integer> documents) {
        responses.add(documents);
        return documents;
    }

    @ParameterizedTest
    @ValueSource(ints = {65, 200, 800})
    void whereverARunOfLargeDocumentsBeginsNoResponseHasMoreThanTwoStridesOfThem(int length) throws ClusterException {
        for (int start = 0; start < 3_000; start += 37) {
            var documents = new ArrayList<>(Collections.nCopies(4_000, SMALL));
            documents.addAll(start, Collections.nCopies(length, LARGE));

            readAll(documents, ClusterAccess.DEFAULT_BATCH_SIZE);
        }

        assertThat(responses).allMatch(response -> Collections.frequency(response, LARGE) <= 2 * BatchSizer.STRIDE);
    }

    @Test
    void smallDocumentsAreReadInFullBatchesButNeverInLargerOnes() throws ClusterException {
        readAll(Collections.nCopies(5_000, SMALL), 700);

        assertThat(responses.stream().mapToInt(List::size).max()).hasValue(700);
        assertThat(responses).hasSizeLessThan(25);
    }

    @Test
    void afterAFewDocumentsTheNextBatchNeedsNoSample() throws ClusterException {
        var sizer = new BatchSizer(1_000);
        sizer.record(Collections.nCopies(1_000, SMALL));
        sizer.record(List.of(SMALL));

        assertThat(sizer.next(_ -> fail("it has listed documents"), _ -> fail("it has sampled them")))
                .isEqualTo(BatchSizer.STRIDE);
    }
}
