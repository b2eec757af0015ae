package io.evenkeel.actions;

import static io.evenkeel.actions.Requests.PRIMARY;
import static io.evenkeel.actions.Requests.T0;
import static io.evenkeel.actions.Requests.replace;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.gate.StopSignals;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorOverride;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class StopCheckTest {

    private final StopSignals signals = new StopSignals(() -> 0);

    private StopCheck check(Supplier<CompletableFuture<Void>> readOverrides) {
        signals.tick(T0);
        signals.overridesComplete(0);
        return new StopCheck(HoldFile.in(Path.of("nowhere")), readOverrides, signals);
    }

    @Test
    void aHoldThatKafkaHasButThisProcessHasNotReadYetStopsTheCall() {
        var check = check(() -> CompletableFuture.runAsync(() -> signals
                .put(new OperatorOverride.Hold(new OperatorOverride.Terms("1", Subject.parse(PRIMARY.value()),
                        Author.verified("ann"), "upgrade", T0, new Expiry.At(T0.plusSeconds(600))), false))));
        assertThat(check.refusal(replace(), 0))
                .hasValueSatisfying(refusal -> assertThat(refusal).startsWith("hold: ann holds primary"));
    }

    @Test
    void noCallIsMadeWhileTheNewestOverridesAreUnknown() {
        assertThat(check(() -> CompletableFuture.failedFuture(new IllegalStateException("Kafka is away")))
                .refusal(replace(), 0)).hasValueSatisfying(
                        refusal -> assertThat(refusal).startsWith("overrides: the newest overrides could not be read"));
        assertThat(check(() -> CompletableFuture.completedFuture(null)).refusal(replace(), 0)).isEmpty();
    }
}
