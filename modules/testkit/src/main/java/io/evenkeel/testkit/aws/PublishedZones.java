package io.evenkeel.testkit.aws;

import java.util.List;

/** The zones as Route 53's name servers serve them now. Thread-safe. */
public interface PublishedZones {

    List<PublishedZone> zones();

    /** Whether a health check is healthy. One that does not exist counts as healthy (AWS leaves it undefined). */
    boolean healthy(String healthCheckId);
}
