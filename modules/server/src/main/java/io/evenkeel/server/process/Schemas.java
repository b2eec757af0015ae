package io.evenkeel.server.process;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.NewestRecord;
import io.evenkeel.events.registry.SchemaRegistration;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.server.config.EvenkeelConfig;
import java.util.Collection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for the schemas that a process needs before it can publish. */
public final class Schemas {

    private static final Logger LOG = LoggerFactory.getLogger(Schemas.class);

    private static final String PART = "schema registry";

    private Schemas() {}

    /**
     * Waits for the schemas without a time limit, and reports the process as not ready until then. While the registry
     * is down, it uses the schema ids that an earlier process has saved.
     */
    public static void await(EvenkeelConfig config, EventSerdes serdes, Topics topics, Collection<TopicSpec<?>> used,
            ProcessReadiness readiness) throws InterruptedException {
        boolean register = Boolean.parseBoolean(config.registry().settings().get("auto.register.schemas"));
        var registration = new SchemaRegistration(serdes.registry(), topics, register);
        registration.ensure(used, line -> readiness.set(PART, line));
        // The registry may have been rebuilt since the schema IDs were saved. In that case, the pipeline has
        // republished the targets topic with new IDs, so its newest record is unreadable with the saved IDs.
        if (serdes.registry().usesSavedIds() && used.contains(topics.targets())
                && !NewestRecord.isReadable(new KafkaSettings(config.kafka().clientSettings()), topics.targets(),
                        serdes.deserializer())) {
            LOG.warn("the saved schema ids do not fit the records in Kafka, so the process waits for the registry");
            serdes.registry().distrustSavedIds();
            registration.ensure(used, line -> readiness.set(PART, line));
        }
        readiness.clear(PART);
        serdes.registry().watchIds(register);
    }
}
