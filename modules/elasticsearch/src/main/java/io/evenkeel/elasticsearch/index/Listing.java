package io.evenkeel.elasticsearch.index;

import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;

/**
 * Documents that are about to be read, and what is known about their sizes.
 *
 * @param bytes the size of each document, in the order of {@code keys}; 0 if it is unknown. Documents that are small in
 *     total may all have their average size
 */
public record Listing<K>(List<K> keys, List<Integer> bytes, Accuracy accuracy) {

    /** How much larger the documents may be than listed. */
    public enum Accuracy {
        EXACT,
        /** The cluster may store vectors outside {@code _source}, and add them to the response. */
        WITHOUT_VECTORS,
        /** At least one document was not measured. */
        UNKNOWN
    }

    public static <K> Listing<K> unmeasured(List<K> keys) {
        return new Listing<>(keys, Collections.nCopies(keys.size(), 0), Accuracy.UNKNOWN);
    }

    /**
     * @param bytes what the {@link SizeScript} has returned for each document
     * @param hidesVectors see {@link Storage#hidesVectors}
     */
    public static <K> Listing<K> measured(List<K> keys, List<OptionalInt> bytes, boolean hidesVectors) {
        var accuracy = hidesVectors ? Accuracy.WITHOUT_VECTORS : Accuracy.EXACT;
        return new Listing<>(keys, bytes.stream().map(size -> size.orElse(0)).toList(),
                bytes.stream().allMatch(OptionalInt::isPresent) ? accuracy : Accuracy.UNKNOWN);
    }
}
