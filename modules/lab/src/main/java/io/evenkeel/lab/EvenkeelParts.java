package io.evenkeel.lab;

import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.testkit.process.LabException;
import java.net.URI;

/** Starts the parts of Evenkeel that every lab has, as processes or as threads. Each method returns at once. */
interface EvenkeelParts {

    void startPipeline();

    /** @param localNode the node that shares its host with the agent */
    void startAgent(Vantage vantage, URI localNode);

    void startWriter();

    /** @throws LabException if a part has stopped; the message names its log */
    void requireAlive();
}
