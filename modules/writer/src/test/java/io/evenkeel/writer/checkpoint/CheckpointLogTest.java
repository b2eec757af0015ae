package io.evenkeel.writer.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.events.UndecodableEventException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckpointLogTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"null", "{", "{\"generation\":1,\"epoch\":1,\"offsets\":[7],\"index\":\"a\",\"histories\":[]}"})
    void anIncompleteCheckpointIsRefused(String json) {
        assertThatThrownBy(() -> CheckpointLog.parse(json.getBytes(UTF_8)))
                .isInstanceOf(UndecodableEventException.class);
    }
}
