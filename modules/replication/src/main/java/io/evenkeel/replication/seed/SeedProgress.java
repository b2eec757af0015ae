package io.evenkeel.replication.seed;

import io.evenkeel.core.text.Counts;

/**
 * How far the seed of one index has come.
 *
 * @param isRestoring false while the source uploads the snapshot
 * @param doneBytes of the upload, or of the restore
 * @param writes how many sequence numbers the source had used before the snapshot
 */
public record SeedProgress(String repository, String snapshot, boolean isRestoring, long doneBytes, long totalBytes,
        long writes) {

    /** Converts the progress into sequence numbers, so that it adds up with that of other indices. */
    public long copiedWrites() {
        double share = totalBytes == 0 ? 0 : (double) doneBytes / totalBytes;
        return (long) (writes * (isRestoring ? 1 + share : share) / 2);
    }

    /** Returns a text such as {@code restoring a snapshot, 310 MiB of 1.2 GiB}. */
    public String describe() {
        return (isRestoring ? "restoring" : "uploading") + " a snapshot"
                + (totalBytes == 0 ? "" : ", " + Counts.bytes(doneBytes) + " of " + Counts.bytes(totalBytes));
    }
}
