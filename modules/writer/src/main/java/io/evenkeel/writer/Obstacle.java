package io.evenkeel.writer;

import io.evenkeel.elasticsearch.ClusterException;

/**
 * Why writes can't be applied to a copy now. They stay in the topic, and the writer tries again.
 *
 * @param text for the operator; without the content of documents
 */
public record Obstacle(Kind kind, String text) {

    public enum Kind {
        /** The cluster or Kafka is down or busy. That usually ends by itself. */
        UNAVAILABLE,
        /** The cluster answers, but does not take the next record. That may end by itself. */
        STALLED,
        /** The cluster refuses writes until an operator changes it. */
        REFUSED,
        /** More writes would damage the index, or would be lost. */
        UNSAFE,
        /** The index lacks writes that the writer would not apply again. */
        NEEDS_RESTORE;

        public static Kind of(ClusterException.Kind kind) {
            return switch (kind) {
                case UNAVAILABLE -> UNAVAILABLE;
                case STALLED -> STALLED;
                case REFUSED -> REFUSED;
            };
        }

        public Obstacle because(String text) {
            return new Obstacle(this, text);
        }

        public ObstacleException exception(String text) {
            return new ObstacleException(because(text));
        }
    }

    /** What a failed request or check means for the queued writes. */
    public static Obstacle of(ClusterException failed) {
        return failed instanceof ObstacleException own
                ? own.obstacle()
                : Kind.of(failed.kind()).because(failed.getMessage());
    }

    /** The text, and whether only a restore helps. */
    public String describe() {
        return (kind == Kind.NEEDS_RESTORE ? "needs restore: " : "") + text;
    }
}
