package io.evenkeel.writer;

import io.evenkeel.elasticsearch.ClusterException;
import org.jspecify.annotations.Nullable;

/** Ends an attempt that has met an {@link Obstacle}. */
public final class ObstacleException extends ClusterException {

    private final Obstacle obstacle;

    public ObstacleException(Obstacle obstacle) {
        this(obstacle, null);
    }

    public ObstacleException(Obstacle obstacle, @Nullable Throwable cause) {
        super(switch (obstacle.kind()) {
            case UNAVAILABLE -> Kind.UNAVAILABLE;
            case STALLED -> Kind.STALLED;
            case REFUSED, UNSAFE, NEEDS_RESTORE -> Kind.REFUSED;
        }, obstacle.text(), cause);
        this.obstacle = obstacle;
    }

    Obstacle obstacle() {
        return obstacle;
    }
}
