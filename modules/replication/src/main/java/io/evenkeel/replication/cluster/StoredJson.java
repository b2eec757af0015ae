package io.evenkeel.replication.cluster;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Lifecycles;
import io.evenkeel.replication.rules.Owners;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.ReplicationException;
import io.evenkeel.replication.rules.ReplicationReport;
import io.evenkeel.replication.rules.Seeds;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import io.evenkeel.replication.rules.ViewMark;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The JSON format of everything that replication stores in a cluster.
 *
 * <p>
 * During an upgrade or a rollback, two versions of Evenkeel share these documents. So a reader ignores unknown fields,
 * and reads an unknown {@link FailureCode} or cause of a defect in a copy as {@code UNKNOWN}. A missing field is an
 * error unless it is nullable, because a guessed value could destroy data.
 */
public final class StoredJson {

    /** The types of the documents, by their names in the compatibility baseline. No other type can be stored. */
    public static final Map<String, Class<?>> TYPES = Map.of("position", Position.class, "registry", Registry.class,
            "report", ReplicationReport.class, "owners", Owners.class, "unreplicated", UnreplicatedWrite.class,
            "partial", ViewMark.class, "seeds", Seeds.class, "lifecycles", Lifecycles.class);

    private static final ObjectMapper JSON = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .addMixIn(ReplicatedData.Cause.class, CauseDefault.class)
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
            .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
            .build();

    /**
     * A Jackson mix-in that reads an unknown {@link ReplicatedData.Cause} as {@code UNKNOWN}. The enum cannot declare
     * that itself, because its module does not use Jackson annotations.
     */
    private enum CauseDefault {
        @JsonEnumDefaultValue
        UNKNOWN
    }

    private StoredJson() {}

    public static byte[] write(Object value) {
        if (!TYPES.containsValue(value.getClass())) {
            throw new IllegalArgumentException(value.getClass() + " must be listed in StoredJson.TYPES");
        }
        try {
            return JSON.writeValueAsBytes(value);
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException("failed to write " + value.getClass(), impossible);
        }
    }

    /**
     * Parses a stored document. Fails with {@link FailureCode#STATE_UNREADABLE} if this version cannot read it.
     *
     * @param source null if the response had no {@code _source}
     * @param document the id, index and cluster of the document, for the error message
     */
    public static <T> T read(byte @Nullable [] source, Class<T> type, String document) throws ReplicationException {
        try {
            return JSON.readValue(source, type);
        } catch (IOException | IllegalArgumentException unreadable) {
            throw new ReplicationException(FailureCode.STATE_UNREADABLE.because(
                    "failed to read document " + document + ". Use the version of Evenkeel that has written it"),
                    unreadable);
        }
    }
}
