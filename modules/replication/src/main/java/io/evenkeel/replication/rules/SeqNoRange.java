package io.evenkeel.replication.rules;

/** The sequence numbers above {@code after}, up to and including {@code upTo}. */
public record SeqNoRange(long after, long upTo) {

    public static SeqNoRange upTo(long seqNo) {
        return new SeqNoRange(-1, seqNo);
    }

    public static SeqNoRange above(long seqNo) {
        return new SeqNoRange(seqNo, Long.MAX_VALUE);
    }

    public boolean contains(long seqNo) {
        return seqNo > after && seqNo <= upTo;
    }
}
