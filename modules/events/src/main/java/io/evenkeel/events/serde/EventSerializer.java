package io.evenkeel.events.serde;

import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.events.Tick;
import io.evenkeel.events.codec.EventCodec;
import io.evenkeel.events.codec.EventTypes;
import io.evenkeel.events.codec.OperatorJson;
import io.evenkeel.events.registry.SubjectNames;
import io.evenkeel.events.signing.Signer;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Serializes events, using the Avro serializer that is configured in {@value EventSerdes#SERIALIZER}. Overrides and
 * operator commands are written as JSON. Subject names always follow {@link SubjectNames#of}, regardless of
 * {@value SubjectNames#SETTING}.
 */
public final class EventSerializer implements Serializer<Object> {

    private final Map<SubjectNames, Serializer<Object>> avro = new EnumMap<>(SubjectNames.class);
    private final Optional<Signer> signer;

    EventSerializer(Optional<Signer> signer) {
        this.signer = signer;
    }

    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {
        EventTypes.trust();
        for (var names : SubjectNames.values()) {
            var settings = new HashMap<String, Object>(configs);
            settings.put(SubjectNames.SETTING, names.className());
            settings.putIfAbsent("auto.register.schemas", "false");
            settings.putIfAbsent("avro.remove.java.properties", "true");
            var serializer = EventSerdes.avroSerializer(configs);
            serializer.configure(settings, isKey);
            avro.put(names, serializer);
        }
    }

    @Override
    public byte @Nullable [] serialize(String topic, Headers headers, @Nullable Object event) {
        byte[] value = serialize(topic, event);
        if (value != null && (event instanceof ProbeResult || event instanceof Tick || event instanceof ClusterFacts
                || event instanceof DataComparison)) {
            signer.ifPresent(key -> key.sign(value, headers));
        }
        return value;
    }

    @Override
    public byte @Nullable [] serialize(String topic, @Nullable Object event) {
        if (event == null) {
            return null;
        }
        if (OperatorJson.writes(event)) {
            return OperatorJson.written(event);
        }
        var serializer = avro.get(SubjectNames.of(topic));
        if (serializer == null) {
            throw new IllegalStateException("serialize before configure");
        }
        try {
            return serializer.serialize(topic, EventCodec.encode(event));
        } catch (IllegalArgumentException e) {
            throw new SerializationException("can't write an event to " + topic + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        avro.values().forEach(Serializer::close);
    }
}
