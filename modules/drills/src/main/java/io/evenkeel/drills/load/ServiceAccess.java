package io.evenkeel.drills.load;

import io.evenkeel.client.KafkaService;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * How an application reaches a service.
 *
 * @param resolver {@code host:port}; null for the name servers of this machine
 * @param authorization value of that header, which both clusters must accept; empty for none
 * @param timeField the field for the time of a write
 * @param staleDnsWindow that setting of Evenkeel's client; empty for its default
 */
public record ServiceAccess(Side primary, Side standby, @Nullable String resolver,
        Supplier<Optional<String>> authorization, KafkaService kafka, String timeField,
        Optional<Duration> staleDnsWindow) {

    /** @param url the cluster's own, without a path */
    public record Side(String cluster, URI url, SSLContext tls) {}

}
