package io.evenkeel.actions.aws;

import static io.evenkeel.actions.DnsStrategy.absolute;

import io.evenkeel.actions.DnsStrategy;
import io.evenkeel.core.cluster.ClusterId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.services.route53.model.RRType;
import software.amazon.awssdk.services.route53.model.ResourceRecord;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;
import software.amazon.awssdk.services.route53.model.ResourceRecordSetFailover;

/**
 * Reads and validates the PRIMARY and SECONDARY failover records of a service. The PRIMARY record must use the health
 * check of the service.
 */
final class FailoverRecords {

    /**
     * The record types that are validated. Others are ignored, because tools such as external-dns also create TXT
     * records with the same name and routing.
     */
    private static final Set<RRType> ADDRESSES = EnumSet.of(RRType.A, RRType.AAAA, RRType.CNAME);

    private final ZoneRecords zones;
    private final DnsStrategy.HealthCheck strategy;
    private final Map<ClusterId, List<String>> targets = new HashMap<>();

    FailoverRecords(ZoneRecords zones, DnsStrategy.HealthCheck strategy) {
        this.zones = zones;
        this.strategy = strategy;
    }

    boolean areKnown() {
        return strategy.hostedZoneId() != null && strategy.recordName() != null;
    }

    void read(List<String> problems) {
        var records = zones
                .listName(Objects.requireNonNull(strategy.hostedZoneId()),
                        Objects.requireNonNull(strategy.recordName()))
                .stream()
                .filter(record -> ADDRESSES.contains(record.type())
                        && absolute(record.name()).equals(absolute(Objects.requireNonNull(strategy.recordName()))))
                .toList();
        for (var record : records) {
            if (record.failover() == ResourceRecordSetFailover.PRIMARY) {
                add(strategy.primary(), record);
                if (!strategy.healthCheckId().equals(record.healthCheckId())) {
                    problems.add("the PRIMARY record of " + strategy.recordName() + " does not use health check "
                            + strategy.healthCheckId());
                }
            } else if (record.failover() == ResourceRecordSetFailover.SECONDARY) {
                add(strategy.standby(), record);
                ownHealth(record).ifPresent(health -> problems.add("the SECONDARY record of " + strategy.recordName()
                        + " has " + health + ". If it fails, clients would stay on " + strategy.primary()));
            }
        }
        if (targets.size() < 2) {
            problems.add("hosted zone " + strategy.hostedZoneId() + " needs a PRIMARY and a SECONDARY failover record "
                    + strategy.recordName() + ", and has " + records.size() + " records of that name");
        }
    }

    /** Returns the other names in the hosted zone that have a record with the health check. */
    List<String> readOtherNames() {
        String own = absolute(Objects.requireNonNull(strategy.recordName()));
        return zones.listAll(Objects.requireNonNull(strategy.hostedZoneId()))
                .stream()
                .filter(record -> ADDRESSES.contains(record.type())
                        && strategy.healthCheckId().equals(record.healthCheckId()))
                .map(record -> absolute(record.name()))
                .filter(name -> !name.equals(own))
                .distinct()
                .toList();
    }

    /**
     * Describes the health check of a SECONDARY record, if it has one. That is a problem: if all failover records are
     * unhealthy, Route 53 returns the PRIMARY record, which would undo a failover.
     */
    private static Optional<String> ownHealth(ResourceRecordSet record) {
        return record.aliasTarget() != null && Boolean.TRUE.equals(record.aliasTarget().evaluateTargetHealth())
                ? Optional.of("EvaluateTargetHealth")
                : Optional.ofNullable(record.healthCheckId()).map(id -> "the health check " + id);
    }

    private void add(ClusterId cluster, ResourceRecordSet record) {
        var values = targets.computeIfAbsent(cluster, _ -> new ArrayList<>());
        if (record.aliasTarget() == null) {
            record.resourceRecords().stream().map(ResourceRecord::value).forEach(values::add);
        } else {
            values.add(record.aliasTarget().dnsName());
        }
    }

    /** Returns the addresses or names of each cluster. Empty until the records have been read. */
    Map<ClusterId, List<String>> targets() {
        return targets;
    }
}
