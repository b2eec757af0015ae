package io.evenkeel.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import org.junit.jupiter.api.Test;
class ShutdownSignalTest {

    /** {@code standalone} exits without waiting for a part that hangs while it closes. */
    @Test
    void aFailureDecidesTheExitCodeBeforeAnythingHasClosed() {
        try (var signal = new ShutdownSignal()) {
            assertThat(signal.exitCode()).isZero();

            signal.raiseAfterFailure();
            signal.raise();

            assertThat(signal.isRaised()).isTrue();
            assertThat(signal.exitCode()).isOne();
        }
    }
}
