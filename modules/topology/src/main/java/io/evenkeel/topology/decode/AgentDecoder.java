package io.evenkeel.topology.decode;

import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.UndecodableEventException.Reason;
import io.evenkeel.events.registry.RegistryUnavailableException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Keeps one vantage from stopping a partition with schema ids that it makes up. Each new id costs a call to the
 * registry, which may hang. So its records never wait, and after a call that failed it gets no other for a minute.
 * Thread-safe.
 */
final class AgentDecoder {

    private static final Duration PAUSE = Duration.ofMinutes(1);
    /** The magic byte and the schema id. */
    private static final int HEADER_BYTES = 5;

    private final Set<ByteBuffer> knownHeaders = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> failedAt = new ConcurrentHashMap<>();

    Object decode(String vantage, byte[] value, long appendedAt, Supplier<Object> decoder) {
        var header = ByteBuffer.wrap(Arrays.copyOf(value, HEADER_BYTES));
        Long failed = failedAt.get(vantage);
        if (failed != null && Math.abs(appendedAt - failed) < PAUSE.toMillis() && !knownHeaders.contains(header)) {
            throw new UndecodableEventException(Reason.UNKNOWN_SCHEMA_ID, "its schema id is unknown");
        }
        try {
            var event = decoder.get();
            // JSON has no such header, and its first bytes could fill the set.
            if (value[0] == 0) {
                knownHeaders.add(header);
            }
            return event;
        } catch (RegistryUnavailableException unavailable) {
            failedAt.put(vantage, appendedAt);
            throw new UndecodableEventException(Reason.UNKNOWN_SCHEMA_ID,
                    "its schema id is unknown, and the registry is unavailable", unavailable);
        } catch (UndecodableEventException undecodable) {
            if (undecodable.reason() == Reason.UNKNOWN_SCHEMA_ID) {
                failedAt.put(vantage, appendedAt);
            }
            throw undecodable;
        }
    }
}
