package io.evenkeel.elasticsearch.compare;

import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.StoredDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A document that differs between two indices.
 *
 * @param left the document in the left index; null if it is missing there
 * @param right the document in the right index; null if it is missing there
 * @param weight how many differences this one represents: 1, or more if it was found in a sample
 */
public record Difference(DocumentId id, @Nullable StoredDocument left, @Nullable StoredDocument right, double weight) {

    /** Returns the estimated total number of differing documents, which is the sum of the weights. */
    public static long count(List<Difference> differences) {
        return Math.round(differences.stream().mapToDouble(Difference::weight).sum());
    }

    public static List<DocumentId> ids(List<Difference> differences) {
        return differences.stream().map(Difference::id).toList();
    }

    /** Returns 1 if only the left index has the document, -1 if only the right index has it, and 0 otherwise. */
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
        if (left.content() != null && right.content() != null && left.content().matches(right.content())) {
            return "document " + id + " has version " + right.version() + " in " + rightName + ", but " + left.version()
                    + " in " + leftName;
        }
        return "document " + id + " has other content in " + rightName + " than in " + leftName;
    }
}
