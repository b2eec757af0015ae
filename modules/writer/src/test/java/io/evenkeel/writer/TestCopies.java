package io.evenkeel.writer;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.events.TopicSpec;
import java.time.Duration;
import java.util.Map;

/** An index with one partition. */
public final class TestCopies {

    public static final QueuedIndex PRODUCTS = new QueuedIndex(new ServiceId("search"), "products",
            new TopicSpec<>("writes", byte[].class, 1, Map.of()), 1, new ClusterId("primary"), new ClusterId("standby"),
            Duration.ofMinutes(2), QueuedIndex.Mode.UPSERT);

    private TestCopies() {}
}
