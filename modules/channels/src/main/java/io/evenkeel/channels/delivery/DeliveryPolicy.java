package io.evenkeel.channels.delivery;

import io.evenkeel.core.delivery.RateLimit;
import java.time.Duration;
import java.util.Optional;

/**
 * The delivery settings that all channel types have in common.
 *
 * @param backup the name of the channel that takes over if this one fails
 * @param backupAfter how long temporary failures may last before the backup takes over and an alert fires. A rejection
 *     has no such delay
 */
public record DeliveryPolicy(Optional<String> backup, Duration backupAfter, RateLimit rate) {
    public static final DeliveryPolicy DEFAULT =
            new DeliveryPolicy(Optional.empty(), Duration.ofMinutes(1), RateLimit.DEFAULT);
}
