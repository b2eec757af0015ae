package io.evenkeel.events.serde;

import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.UndecodableEventException.Reason;
import io.evenkeel.events.codec.EventCodec;
import io.evenkeel.events.codec.EventTypes;
import io.evenkeel.events.codec.OperatorJson;
import io.evenkeel.events.registry.RegistryUnavailableException;
import java.util.HashMap;
import java.util.Map;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * Deserializes events, using the Avro deserializer that is configured in {@value EventSerdes#DESERIALIZER}. Overrides
 * and operator commands are read as JSON. A serialization failure is translated to an {@link UndecodableEventException}
 * if the bytes will never be readable, and otherwise to a {@link RegistryUnavailableException}.
 */
public final class EventDeserializer implements Deserializer<Object> {

    private @Nullable Deserializer<Object> avro;

    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {
        EventTypes.trust();
        var settings = new HashMap<String, Object>(configs);
        settings.put("specific.avro.reader", "true");
        avro = EventSerdes.avroDeserializer(configs);
        avro.configure(settings, isKey);
    }

    @Override
    public @Nullable Object deserialize(String topic, byte @Nullable [] data) {
        if (data == null) {
            return null;
        }
        if (OperatorJson.wrote(data)) {
            return OperatorJson.read(data);
        }
        if (avro == null) {
            throw new IllegalStateException("deserialize before configure");
        }
        Object message;
        try {
            message = avro.deserialize(topic, data);
        } catch (UndecodableEventException | RegistryUnavailableException e) {
            throw e;
        } catch (SerializationException e) {
            throw DeserializerFailure.translated(e);
        }
        if (message instanceof SpecificRecord specific) {
            return EventCodec.decode(specific);
        }
        throw new UndecodableEventException(Reason.UNKNOWN_TYPE, "not an Evenkeel event");
    }

    @Override
    public void close() {
        if (avro != null) {
            avro.close();
        }
    }
}
