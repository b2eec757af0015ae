package io.evenkeel.elasticsearch.index;

/**
 * What a comparison keeps of a document. {@link Digester} computes it.
 *
 * @param digest 64 bits of everything but the numbers in vectors
 * @param vectors the sum of those numbers, each with a pseudo-random weight
 * @param rounding how much a cluster may change that sum by storing the vectors
 */
public record Content(long digest, double vectors, double rounding) {

    public boolean matches(Content other) {
        return digest == other.digest && Math.abs(vectors - other.vectors) <= Math.max(rounding, other.rounding);
    }

    /** Equal fingerprints mean a match. The reverse holds too, except for a few documents with vectors. */
    public long fingerprint() {
        return rounding == 0 ? digest : digest + Math.round(Math.scalb(vectors, -Math.getExponent(rounding) - 1));
    }
}
