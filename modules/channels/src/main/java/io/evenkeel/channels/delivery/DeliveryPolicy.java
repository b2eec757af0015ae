package io.evenkeel.channels.delivery;

import java.time.Duration;
import java.util.Optional;

/**
 * The keys that every type of channel has.
 *
 * @param backup name of the channel that takes over if this one fails; empty: retries never stop
 * @param backupAfter how long it may fail before another channel takes over, or before an alert fires
 */
public record DeliveryPolicy(Optional<String> backup, Duration backupAfter, RateLimit rate) {
    public static final DeliveryPolicy DEFAULT =
            new DeliveryPolicy(Optional.empty(), Duration.ofMinutes(1), RateLimit.DEFAULT);
}
