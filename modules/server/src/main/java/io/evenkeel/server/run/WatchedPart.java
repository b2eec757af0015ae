package io.evenkeel.server.run;

import io.evenkeel.core.alert.ProblemReported;
import java.util.List;

/** A component of the pipeline that must make progress as long as Kafka responds. */
interface WatchedPart {

    /** Returns the source of the component's alert, which must be the same in every process. */
    String name();

    /**
     * Reads the component's current offset in each partition.
     *
     * @throws org.apache.kafka.common.KafkaException during a Kafka outage, which explains a lack of progress
     */
    StallRules.Sample sample() throws InterruptedException;

    ProblemReported stalled(List<String> partitions);

    /** Restarts the component. Returns false if it cannot be stopped without exiting the process. */
    boolean restart();
}
