package io.evenkeel.client;

import java.io.IOException;

/**
 * A write was sent, and then timed out, lost its connection or got a 5xx. The cause says which. Check the result before
 * you repeat the write, unless it is safe to apply twice.
 */
public final class MaybeAppliedException extends IOException {
    MaybeAppliedException(IOException cause) {
        super("the request may have been applied: " + cause.getMessage(), cause);
    }
}
