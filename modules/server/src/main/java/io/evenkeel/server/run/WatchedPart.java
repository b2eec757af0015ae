package io.evenkeel.server.run;

import io.evenkeel.core.alert.ProblemReported;
import java.util.List;

/** Something that must keep moving while Kafka answers. */
interface WatchedPart {

    /** The source of its alert, so the same in every process. */
    String name();

    /** @throws org.apache.kafka.common.KafkaException during an outage that explains why the part stands still */
    StallDetector.Sample sample() throws InterruptedException;

    ProblemReported stalled(List<String> partitions);

    /** @return false if only the end of the process can stop the part */
    boolean restart();
}
