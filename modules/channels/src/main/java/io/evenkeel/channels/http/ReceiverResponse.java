package io.evenkeel.channels.http;

import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.core.delivery.Receipt.Rejected;
import io.evenkeel.core.delivery.Receipt.RetryLater;
import java.time.Duration;
import java.util.Optional;

/**
 * The response of a receiver, without secrets.
 *
 * @param body the first {@value HttpPoster#MAX_RESPONSE_BYTES} bytes
 * @param detail status and body in one line
 * @param retryAfter requested by the receiver
 */
public record ReceiverResponse(int status, String body, String detail, Optional<Duration> retryAfter) {

    /** Returns the receipt for a receiver that accepts with any 2xx status. */
    public Receipt acceptedIfSuccess() {
        return isSuccess() ? new Receipt.Accepted(null) : rejected();
    }

    public boolean isSuccess() {
        return status / 100 == 2;
    }

    RetryLater retryLater() {
        return new RetryLater(detail, retryAfter);
    }

    public Rejected rejected() {
        return new Rejected(detail);
    }
}
