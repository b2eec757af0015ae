package io.evenkeel.lab.measure;

import io.evenkeel.testkit.aws.PublishedZone;
import io.evenkeel.testkit.aws.PublishedZones;
import io.evenkeel.testkit.aws.ResourceRecordSet;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Shows the zones as the caching resolver of a VPC does: a failover becomes visible when the TTL has expired, and each
 * response has the remaining TTL. Without it, a program that ignores TTLs would seem faster than it is. Thread-safe.
 */
final class ResolverCache implements PublishedZones {

    private final PublishedZones origin;
    private final Duration ttl;
    private final Map<String, Boolean> healthy = new HashMap<>();
    private Instant expiresAt;

    ResolverCache(PublishedZones origin, Duration ttl) {
        this.origin = origin;
        this.ttl = ttl;
        // A fault comes at any age of the cache.
        expiresAt = Instant.now().plusMillis(ThreadLocalRandom.current().nextLong(ttl.toMillis()));
    }

    @Override
    public synchronized List<PublishedZone> zones() {
        var now = Instant.now();
        if (!now.isBefore(expiresAt)) {
            healthy.replaceAll((id, _) -> origin.healthy(id));
            expiresAt = now.plus(ttl);
        }
        long left = Duration.between(now, expiresAt).toSeconds();
        return origin.zones()
                .stream()
                .map(zone -> new PublishedZone(zone.name(),
                        zone.records().stream().map(records -> withTtl(records, left)).toList()))
                .toList();
    }

    private static ResourceRecordSet withTtl(ResourceRecordSet records, long seconds) {
        return new ResourceRecordSet(records.name(), records.type(), records.setIdentifier(), records.role(), seconds,
                records.values(), records.healthCheckId());
    }

    @Override
    public synchronized boolean healthy(String healthCheckId) {
        return healthy.computeIfAbsent(healthCheckId, origin::healthy);
    }
}
