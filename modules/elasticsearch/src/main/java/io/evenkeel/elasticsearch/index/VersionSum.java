package io.evenkeel.elasticsearch.index;

/**
 * Proves that an application sets the versions of an index. An internal version starts at 1, and counts the writes to
 * its document. Each write uses a sequence number, so the internal versions of any set of documents add up to at most
 * the number of sequence numbers. Not thread-safe.
 */
public final class VersionSum {

    private long documents;
    private long highest;
    private boolean hasZero;
    /** The sum of all versions, less 1 for each document. External versions would overflow a long. */
    private double updates;

    /** Adds the version of a document that has not been added before. */
    public void add(long version) {
        documents++;
        highest = Math.max(highest, version);
        hasZero |= version == 0;
        updates += (double) version - 1;
    }

    /**
     * Returns whether these versions cannot be internal.
     *
     * @param writes how many sequence numbers were used up to the newest of the documents
     * @param existing how many documents those writes are known to have created, with or without the added ones
     */
    public boolean provesExternal(long writes, long existing) {
        long created = Math.max(documents, existing);
        // The documents of a shrunk index share their sequence numbers, so their sum proves nothing.
        return hasZero || highest > writes || (created <= writes && updates > (double) (writes - created));
    }
}
