package io.evenkeel.elasticsearch.compare;

import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.StoredDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A document that two indices store differently.
 *
 * @param left null if it is missing there; likewise {@code right}
 * @param weight how many differences it stands for: 1, or more if a sample has found it
 */
public record Difference(DocumentId id, @Nullable StoredDocument left, @Nullable StoredDocument right, double weight) {

    /** The number of differences that these stand for. */
    public static long count(List<Difference> differences) {
        return Math.round(differences.stream().mapToDouble(Difference::weight).sum());
    }

    public static List<DocumentId> ids(List<Difference> differences) {
        return differences.stream().map(Difference::id).toList();
    }

    /** What it adds to the count of the left index, less that of the right one: 1, 0 or -1. */
    public int surplusLeft() {
        return (left == null ? 0 : 1) - (right == null ? 0 : 1);
    }

    Difference weighing(double next) {
        return new Difference(id, left, right, next);
    }

    public String describe(Object leftName, Object rightName) {
        if (left == null || right == null) {
            return "document " + id + " is only in " + (left == null ? rightName : leftName);
        }
        return "document " + id + " has other content in " + rightName + " than in " + leftName;
    }
}
