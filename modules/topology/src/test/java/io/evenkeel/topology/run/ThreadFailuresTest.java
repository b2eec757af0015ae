package io.evenkeel.topology.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.events.registry.RegistryUnavailableException;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionAbortableException;
import org.apache.kafka.streams.errors.StreamsException;
import org.junit.jupiter.api.Test;

/** Which errors cost a thread, and which the process. */
final class ThreadFailuresTest {

    private static final String CONSUMER = "org.apache.kafka.clients.consumer.internals.";
    private static final String OURS = KafkaInputLogs.class.getName();

    private static boolean goesOn(RuntimeException cause) {
        return ThreadFailures
                .mayReplace(new StreamsException("Error encountered trying to commit a transaction", cause));
    }

    @Test
    void anAbortedTransactionOnlyReplacesTheThread() {
        assertThat(goesOn(new InvalidTxnStateException("invalid state"))).isTrue();
        assertThat(goesOn(new ProducerFencedException("epoch"))).isTrue();
        assertThat(goesOn(new TransactionAbortableException("aborted"))).isTrue();
        assertThat(goesOn(new KafkaException("Unhandled error in EndTxnResponse"))).isTrue();
    }

    @Test
    void anOutageOnlyReplacesTheThread() {
        assertThat(goesOn(new TimeoutException("60000 ms"))).isTrue();
        assertThat(goesOn(new SaslAuthenticationException("refused"))).isTrue();
        assertThat(goesOn(new TopicAuthorizationException("refused"))).isTrue();
        assertThat(goesOn(new RegistryUnavailableException("refused"))).isTrue();
    }

    @Test
    void aRaceInsideKafkasConsumerOnlyReplacesTheThread() {
        assertThat(goesOn(thrownIn(new NullPointerException("element cannot be mapped to a null key"),
                "java.util.Objects", "java.util.stream.Collectors", CONSUMER + "OffsetFetcherUtils", OURS))).isTrue();
    }

    @Test
    void ourOwnMistakeEndsTheProcessAlsoIfTheConsumerIsOnItsStack() {
        assertThat(goesOn(thrownIn(new NullPointerException(), OURS, CONSUMER + "ConsumerCoordinator"))).isFalse();
        assertThat(goesOn(thrownIn(new IllegalStateException(), CONSUMER + "SubscriptionState", OURS))).isFalse();
        assertThat(goesOn(thrownIn(new NullPointerException()))).as("without a stack").isFalse();
    }

    /** @param classes of its stack, the innermost first */
    private static RuntimeException thrownIn(RuntimeException error, String... classes) {
        var frames = Stream.of(classes).map(name -> new StackTraceElement(name, "method", null, -1));
        error.setStackTrace(frames.toArray(StackTraceElement[]::new));
        return error;
    }

    @Test
    void anyOtherErrorEndsTheProcess() {
        assertThat(goesOn(new SerializationException("no such field"))).isFalse();
        assertThat(goesOn(new IllegalStateException("a bug"))).isFalse();
        assertThat(ThreadFailures.mayReplace(new OutOfMemoryError("heap"))).isFalse();
    }
}
