package io.evenkeel.replication.rules;

/**
 * Why a copy that follows its source may still answer differently. A caveat stops nothing and blocks no move.
 * {@code evenkeel replicate} prints it as a warning, and a service alerts.
 *
 * @param needsResync whether a resync makes the copy right. Replication then accepts one, although the index is neither
 *     stopped nor incomplete
 */
public record Caveat(String message, boolean needsResync) {

    /** Returns the caveat about a difference that only a new copy can remove. */
    public static Caveat untilResync(String difference) {
        return new Caveat(difference + ". Only a new copy can change that, so resync the index with --resync", true);
    }

    public String describe(String index) {
        return index + ": " + message;
    }
}
