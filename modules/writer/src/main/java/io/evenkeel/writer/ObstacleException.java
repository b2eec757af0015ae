package io.evenkeel.writer;

import org.jspecify.annotations.Nullable;

/** Ends an attempt that has met an {@link Obstacle}. */
public final class ObstacleException extends Exception {

    private final Obstacle obstacle;

    public ObstacleException(Obstacle obstacle) {
        this(obstacle, null);
    }

    public ObstacleException(Obstacle obstacle, @Nullable Throwable cause) {
        super(obstacle.text(), cause);
        this.obstacle = obstacle;
    }

    public Obstacle obstacle() {
        return obstacle;
    }
}
