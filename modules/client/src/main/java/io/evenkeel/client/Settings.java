package io.evenkeel.client;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a {@link FailoverClient} builder has collected.
 *
 * @param shared the service's URL, with the default credentials and TLS context for all clusters
 * @param service the service's name in Evenkeel's configuration. Null if, and only if, there are no clusters
 */
record Settings(Cluster shared, @Nullable String service, List<Cluster> clusters, NameResolver resolver,
        Duration staleDnsWindow, Duration deadline, int maxConnections, String probeIndex,
        @Nullable StaleAnswers staleAnswers, boolean getsFallBack) {}
