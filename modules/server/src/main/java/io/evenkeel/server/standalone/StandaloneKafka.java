package io.evenkeel.server.standalone;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.server.config.EvenkeelConfig;
import java.io.IOException;

/** The Kafka and the schema registry of a standalone process. Both are ready, and have all topics. */
sealed interface StandaloneKafka extends AutoCloseable permits EmbeddedKafka, ExternalKafka {

    /** Returns the configuration that reaches them. */
    EvenkeelConfig config();

    /** Names where the state is kept, for the operator. */
    String storage();

    GenerationFile generationFile();

    /** Returns whether no start has initialized this state yet. */
    boolean isNew(AdminSession session);

    void markInitialized() throws IOException;

    /** Lets commands connect. */
    void publishAccess() throws IOException;

    @Override
    void close();
}
