package io.evenkeel.server.process;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.registry.SchemaRegistration;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.server.config.EvenkeelConfig;
import java.util.Collection;

/** The schemas that a process needs before it can publish. */
public final class Schemas {

    private static final String PART = "schema registry";

    private Schemas() {}

    /** Waits as long as it takes. Meanwhile, the process is not ready. */
    public static void await(EvenkeelConfig config, EventSerdes serdes, Topics topics, Collection<TopicSpec<?>> used,
            Readiness readiness) throws InterruptedException {
        boolean register = Boolean.parseBoolean(config.registry().settings().get("auto.register.schemas"));
        new SchemaRegistration(serdes.registry(), topics, register).ensure(used, line -> readiness.set(PART, line));
        readiness.clear(PART);
        serdes.registry().watchIds(register);
    }
}
