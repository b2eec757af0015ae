package io.evenkeel.core.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ProofTest {

    @Test
    void anUnavailableServerThatNamesNoTypeOfErrorHasFailed() {
        assertThat(Proof.ofError(503, null, List.of())).isEqualTo(Proof.FAILED);
    }
}
