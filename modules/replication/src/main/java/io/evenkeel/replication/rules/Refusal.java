package io.evenkeel.replication.rules;

/**
 * Why an index cannot be copied exactly, and what to use instead. No copy is created or resynced under any refusal.
 *
 * @param sparesCopy whether a copy that already exists continues, with a {@link Caveat}. That must hold for each index
 *     that an earlier release has really copied, because an upgrade must not take the protection of a service away
 */
public record Refusal(String cause, String advice, boolean sparesCopy) {

    /** Returns a refusal under which an existing copy does not continue either. */
    public static Refusal ofAnyCopy(String cause, String advice) {
        return new Refusal(cause, advice, false);
    }

    /** Returns a refusal under which an existing copy continues. */
    public static Refusal ofNewCopy(String cause, String advice) {
        return new Refusal(cause, advice, true);
    }

    public Failure failure() {
        return FailureCode.UNSUPPORTED_INDEX.because(cause + ". " + advice);
    }

    /** Returns what to report about a copy that continues. */
    public Caveat caveat() {
        return new Caveat("it is still copied, but a new copy would be refused: " + cause + ". " + advice, false);
    }
}
