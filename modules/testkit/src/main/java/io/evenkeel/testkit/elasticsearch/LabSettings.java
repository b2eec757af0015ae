package io.evenkeel.testkit.elasticsearch;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Settings of every node of the lab. */
final class LabSettings {

    /**
     * Fault detection at 1 s x 3 every 500 ms sees a hung data node at 4.2 s instead of 33 s (measured): right for a
     * lab where a person waits, not for production. The disk watermarks are off, or a full laptop would leave shards
     * unassigned; and also close to zero, since nodes report their watermarks even if they are off, and agents would
     * see full disks.
     */
    static final Map<String, String> ALL =
            Map.ofEntries(Map.entry("cluster.fault_detection.leader_check.interval", "500ms"),
                    Map.entry("cluster.fault_detection.leader_check.timeout", "1s"),
                    Map.entry("cluster.fault_detection.leader_check.retry_count", "3"),
                    Map.entry("cluster.fault_detection.follower_check.interval", "500ms"),
                    Map.entry("cluster.fault_detection.follower_check.timeout", "1s"),
                    Map.entry("cluster.fault_detection.follower_check.retry_count", "3"),
                    Map.entry("cluster.publish.timeout", "3s"), Map.entry("cluster.follower_lag.timeout", "5s"),
                    Map.entry("cluster.routing.allocation.awareness.attributes", "zone"),
                    Map.entry("cluster.routing.allocation.disk.threshold_enabled", "false"),
                    Map.entry("cluster.routing.allocation.disk.watermark.low", "3b"),
                    Map.entry("cluster.routing.allocation.disk.watermark.high", "2b"),
                    Map.entry("cluster.routing.allocation.disk.watermark.flood_stage", "1b"));

    /** Longer timeouts for nodes that are short of CPU. A killed node is still noticed at once. */
    static final Map<String, String> PATIENT = Map.of("cluster.fault_detection.leader_check.timeout", "15s",
            "cluster.fault_detection.follower_check.timeout", "15s", "cluster.publish.timeout", "15s",
            "cluster.follower_lag.timeout", "15s");

    private LabSettings() {}

    private static Map<String, String> securityPlugin() {
        var settings = new TreeMap<>(Map.of("plugins.security.ssl.http.enabled", "true",
                "plugins.security.allow_default_init_securityindex", "true", "plugins.security.nodes_dn", "CN=lab*",
                "plugins.security.restapi.roles_enabled", "all_access,evenkeel-agent"));
        // As docs/operate/clusters.md sets them.
        String disabled = "plugins.security.restapi.endpoints_disabled.evenkeel-agent.";
        for (String endpoint : List.of("INTERNALUSERS", "ROLES", "ROLESMAPPING", "ACTIONGROUPS")) {
            settings.put(disabled + endpoint, "[PUT, POST, PATCH, DELETE]");
        }
        for (String endpoint : List.of("ALLOWLIST", "AUDIT", "AUTHTOKEN", "CACHE", "CONFIG", "MIGRATE", "NODESDN",
                "RATELIMITERS", "SSL", "SYSTEMINFO", "TENANTS", "VALIDATE", "WHITELIST")) {
            settings.put(disabled + endpoint, "['*']");
        }
        for (String prefix : List.of("plugins.security.ssl.http.", "plugins.security.ssl.transport.")) {
            settings.put(prefix + "pemkey_filepath", NodeFiles.KEY);
            settings.put(prefix + "pemcert_filepath", NodeFiles.CERTIFICATE);
            settings.put(prefix + "pemtrustedcas_filepath", NodeFiles.CERTIFICATE);
        }
        return settings;
    }

    static Map<String, String> security(Engine engine) {
        if (engine.isOpenSearch()) {
            return engine.isSecured() ? securityPlugin() : Map.of();
        }
        var settings = new TreeMap<>(Map.of("xpack.security.enabled", Boolean.toString(engine.isSecured())));
        if (engine.isSecured()) {
            // TLS needs more time on a busy host.
            settings.putAll(PATIENT);
            for (String prefix : List.of("xpack.security.http.ssl.", "xpack.security.transport.ssl.")) {
                settings.put(prefix + "enabled", "true");
                settings.put(prefix + "key", NodeFiles.KEY);
                settings.put(prefix + "certificate", NodeFiles.CERTIFICATE);
                settings.put(prefix + "certificate_authorities", NodeFiles.CERTIFICATE);
            }
        }
        return settings;
    }
}
