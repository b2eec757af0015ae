package io.evenkeel.elasticsearch.compare;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.index.Digester;
import io.evenkeel.elasticsearch.index.DocumentId;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Compares every document of two indices, in bounded memory. Not reusable.
 *
 * <p>
 * It reads both indices in on-disk order, which is several times faster than getting documents by id. Each document is
 * hashed to one of up to two million buckets. A document of the left index adds its fingerprint to its bucket, and a
 * document of the right index subtracts it. If a bucket is not 0 at the end, a second listing finds its ids, and only
 * those documents are compared one by one.
 */
public final class FullPass {

    /**
     * How many suspected differences are collected before they are confirmed and passed on. This bounds memory use,
     * apart from the current page.
     */
    public static final int CHUNK = 10_000;

    /** The most hash buckets. Their sums take 16 MiB. */
    private static final int MAX_BUCKETS = 1 << 21;
    private static final int BUCKETS_PER_DOCUMENT = 16;

    @FunctionalInterface
    public interface Sink {
        void accept(List<Difference> differences) throws ClusterException, InterruptedException;
    }

    private final IndexPair pair;
    private final Recheck recheck;
    private final Progress progress;
    private long[] sums = new long[0];
    private final BitSet unequal = new BitSet();
    private final Map<DocumentId, Difference> suspects = new HashMap<>();
    private long listed;

    public FullPass(IndexPair pair, Recheck recheck, Progress progress) {
        this.pair = pair;
        this.recheck = recheck;
        this.progress = progress;
    }

    /**
     * Passes the confirmed differences to the sink in chunks, and returns the sizes that the indices had at the start.
     */
    public IndexPair.Sizes run(Sink sink) throws ClusterException, InterruptedException {
        recheck.begin();
        var sizes = pair.count();
        sums = new long[Math.clamp(BUCKETS_PER_DOCUMENT * sizes.larger(), CHUNK, MAX_BUCKETS)];
        list("comparing", sizes, true, this::sumUp);
        IntStream.range(0, sums.length).filter(bucket -> sums[bucket] != 0).forEach(unequal::set);
        if (!unequal.isEmpty()) {
            recheck.begin();
            list("finding the documents that may differ", sizes, false, page -> inspect(page, sink));
            confirm(sink);
        }
        return sizes;
    }

    private void list(String step, IndexPair.Sizes sizes, boolean withContent, ParallelScroll.Visitor visitor)
            throws ClusterException, InterruptedException {
        String task = pair.left().index().name() + ": " + step;
        long total = sizes.left() + sizes.right() + 1;
        listed = 0;
        new ParallelScroll(pair, withContent).read(page -> {
            visitor.visit(page);
            listed += page.documents().size();
            progress.report(task, Math.min(listed, total - 1), total);
        });
        progress.report(task, 1, 1);
    }

    private void sumUp(ParallelScroll.Page page) {
        for (var document : page.documents()) {
            long hash = Digester.hash(document.getKey());
            long summand = Digester.mix(hash + Digester.mix(pair.fingerprint(document.getValue())));
            sums[bucketOf(hash)] += page.isLeft() ? summand : -summand;
            if (!page.hasContent()) {
                unequal.set(bucketOf(hash));
            }
        }
    }

    private int bucketOf(long hash) {
        return Math.floorMod(hash, sums.length);
    }

    /**
     * Compares those documents of a page whose bucket did not sum to 0. It reads them again from both indices, because
     * a scroll shows the documents as they were when it started.
     */
    private void inspect(ParallelScroll.Page page, Sink sink) throws ClusterException, InterruptedException {
        var ids = page.documents()
                .stream()
                .map(Map.Entry::getKey)
                .filter(id -> unequal.get(bucketOf(Digester.hash(id))))
                .distinct()
                .toList();
        (page.isLeft() ? pair.findSuspects(ids) : pair.findOnlyRight(ids))
                .forEach(found -> suspects.put(found.id(), found));
        if (suspects.size() >= CHUNK) {
            confirm(sink);
            recheck.begin();
        }
    }

    private void confirm(Sink sink) throws ClusterException, InterruptedException {
        var confirmed = recheck.confirm(List.copyOf(suspects.values()));
        suspects.clear();
        if (!confirmed.isEmpty()) {
            sink.accept(confirmed);
        }
    }
}
