package io.evenkeel.topology.state;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.ServicePhase;
import io.evenkeel.core.decision.operation.Operation;
import io.evenkeel.core.decision.operation.OperationCause;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.remedy.Remedy;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/**
 * Serializes state as JSON, which an operator can read in a changelog. Unknown fields are ignored. Use it only for
 * Evenkeel's own changelogs, because topics that other programs consume use Avro.
 */
public final class StateJson {

    /** Sealed types whose JSON includes the simple name of the implementing record. */
    private static final List<Class<?>> SEALED =
            List.of(Command.class, Operation.class, OperationCause.class, ServicePhase.class, Subject.class,
                    Remedy.ForGate.class, OperatorOverride.class, Expiry.class, Instruction.class);
    private static final ObjectMapper JSON = mapper();
    private static final ObjectMapper STRICT = mapper().setAnnotationIntrospector(new NullsOnlyWhereDeclared());

    private StateJson() {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
    private interface NamedByClass {}

    private static final class NullsOnlyWhereDeclared extends JacksonAnnotationIntrospector {
        @Override
        public JsonSetter.Value findSetterInfo(Annotated member) {
            boolean nullable =
                    !(member instanceof AnnotatedParameter component && component.getDeclaringClass().isRecord())
                            || component.getDeclaringClass().getRecordComponents()[component.getIndex()]
                                    .getAnnotatedType()
                                    .isAnnotationPresent(Nullable.class);
            return nullable ? JsonSetter.Value.empty() : JsonSetter.Value.forValueNulls(Nulls.FAIL, Nulls.FAIL);
        }
    }

    /**
     * Reads an unknown gate name as UNKNOWN. After Evenkeel is rolled back, the stored state may name a gate that only
     * the newer version has.
     */
    private static final class NewerGates extends DeserializationProblemHandler {
        @Override
        public Object handleWeirdStringValue(DeserializationContext context, Class<?> type, String value,
                String error) {
            return type == GateName.class ? GateName.UNKNOWN : NOT_HANDLED;
        }
    }

    private static ObjectMapper mapper() {
        var mapper = JsonMapper.builder()
                .addModule(new JavaTimeModule())
                .addHandler(new NewerGates())
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
                        SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
        for (var type : SEALED) {
            mapper.addMixIn(type, NamedByClass.class).registerSubtypes(cases(type).toArray(Class<?>[]::new));
        }
        return mapper.build();
    }

    private static Stream<Class<?>> cases(Class<?> type) {
        return type.isSealed()
                ? Stream.of(Objects.requireNonNull(type.getPermittedSubclasses())).flatMap(StateJson::cases)
                : Stream.of(type);
    }

    public static byte[] write(Object value) {
        try {
            return JSON.writeValueAsBytes(value);
        } catch (JsonProcessingException impossible) {
            throw new SerializationException("state of " + value.getClass().getName(), impossible);
        }
    }

    /**
     * Like {@link #read}, for JSON that another program may have written. Only nullable components may be null or
     * missing.
     */
    public static <T> T readComplete(Class<T> type, byte[] bytes) {
        return read(STRICT, type, bytes);
    }

    public static <T> T read(Class<T> type, byte[] bytes) {
        return read(JSON, type, bytes);
    }

    private static <T> T read(ObjectMapper mapper, Class<T> type, byte[] bytes) {
        try {
            T value = mapper.readValue(bytes, type);
            if (value == null) {
                throw new IOException("it is null");
            }
            return value;
        } catch (IOException unreadable) {
            throw new SerializationException(
                    "state of " + type.getName() + " can't be read; was it written by another version?", unreadable);
        }
    }
}
