package io.evenkeel.drills.load;

import io.evenkeel.client.KafkaService;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * How an application reaches a service.
 *
 *
 * @param hosts of each cluster, by its id
 * @param resolver {@code host:port}; null for the name servers of this machine
 * @param authorization value of that header, which both clusters must accept; empty for none
 * @param timeField the field for the time of a write
 */
public record ServiceAccess(Map<String, String> hosts, @Nullable String resolver,
        Supplier<Optional<String>> authorization, SSLContext tls, KafkaService kafka, String timeField) {}
