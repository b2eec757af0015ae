package io.evenkeel.probe.discovery;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ClusterUuids;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.NodeTarget.Phase;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.node.NodeProbe;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Keeps the records of one cluster in {@code targets} up to date: reads the sources, compares them with the topic and
 * publishes the differences. All {@code run} processes do the same and get the same result. For one thread at a time.
 */
public final class TargetDiscovery {

    private static final Logger LOG = LoggerFactory.getLogger(TargetDiscovery.class);

    /** More changes than this are logged as one line. */
    private static final int LOGGED_SINGLY = 20;

    /**
     * The cluster to discover.
     *
     * @param clusterName the expected {@code cluster.name}; null accepts any
     * @param vantages those that should probe it
     * @param timeout of each request
     */
    public record Subject(ClusterId cluster, @Nullable String clusterName, List<Vantage> vantages,
            DiscoverySettings settings, Duration timeout) {
        public Subject {
            vantages = List.copyOf(vantages);
        }
    }

    private final Subject subject;
    private final TargetPlan plan;
    private final MemberQuery members;
    private final PublishedAddresses addresses;
    private final SeedOrigins seeds;
    private final DiscoveryLog log;
    private final AutoScalingGroups groups;
    private final TargetBook book;
    private final TargetWriter writer;
    private final InstantSource clock;

    /** @param clock decides only when a RETIRED target is deleted */
    public TargetDiscovery(Subject subject, ProbeHttp http, AutoScalingGroups groups, TargetBook book,
            TargetWriter writer, InstantSource clock) {
        this.subject = subject;
        var known = book.known(subject.cluster());
        this.plan = new TargetPlan(subject.cluster(), subject.vantages(), subject.settings());
        this.members = new MemberQuery(http, subject.cluster(), subject.clusterName(), known);
        this.addresses = new PublishedAddresses(new NodeProbe(http), subject.timeout());
        this.seeds = new SeedOrigins(subject.cluster(), subject.settings().urls(), http, known, subject.timeout());
        this.log = new DiscoveryLog(subject.cluster());
        this.groups = groups;
        this.book = book;
        this.writer = writer;
        this.clock = clock;
    }

    /** Discovers once, and returns whether the cluster has listed its members. Blocks for a few timeouts at most. */
    public boolean round() throws InterruptedException {
        var uuids = seeds.read(book.uuids(subject.cluster()));
        var listing = members();
        var instances = instances();
        var lookup = new InstanceLookup(subject.settings(), groups, instances.orElse(List.of()));
        var sources = new TargetPlan.Sources(listing.map(found -> lookup.withIds(found.members())), instances,
                uuids.accepted() == null && listing.isPresent()
                        ? new ClusterUuids(listing.get().clusterUuid(), null)
                        : uuids);
        // Read last, since another process may have published in the meantime.
        var changes = plan.next(book.present(subject.cluster()), sources, clock.instant());
        boolean many = changes.size() > LOGGED_SINGLY;
        if (many) {
            LOG.atInfo()
                    .setMessage("targets changed")
                    .addKeyValue("cluster", subject.cluster())
                    .addKeyValue("changes", changes.size())
                    .log();
        }
        changes.forEach(change -> apply(change, many ? Level.DEBUG : Level.INFO));
        log.report(book.nodes(subject.cluster()));
        return listing.isPresent();
    }

    private void apply(TargetChange change, Level level) {
        switch (change) {
            case TargetChange.PutNode(var target) -> {
                LOG.atLevel(level)
                        .setMessage("target changed")
                        .addKeyValue("node", target.node())
                        .addKeyValue("phase", target.phase())
                        .addKeyValue("incarnation", target.incarnation())
                        .addKeyValue("url", target.url())
                        .log();
                writer.put(target);
            }
            case TargetChange.PutCluster(var expected) -> {
                LOG.atInfo().setMessage("cluster expected").addKeyValue("cluster", expected.cluster()).log();
                writer.put(expected);
            }
            case TargetChange.Delete(var node) -> {
                LOG.atLevel(level).setMessage("retired target deleted").addKeyValue("node", node).log();
                writer.delete(node);
            }
        }
    }

    private Optional<MemberQuery.Listing> members() throws InterruptedException {
        if (!subject.settings().findsNodes()) {
            return members.readIdentity(subject.settings().urls().getFirst(), subject.timeout());
        }
        var listing = members.read(candidates(), subject.timeout());
        return listing.isEmpty()
                ? listing
                : Optional.of(new MemberQuery.Listing(listing.get().clusterUuid(),
                        addresses.tried(listing.get().members(), book.nodes(subject.cluster()))));
    }

    private List<String> candidates() {
        var urls = new LinkedHashSet<String>();
        book.nodes(subject.cluster())
                .stream()
                .filter(target -> target.phase() == Phase.EXPECTED && target.isWatched())
                .map(NodeTarget::watchedUrl)
                .sorted()
                .forEach(urls::add);
        urls.addAll(subject.settings().urls());
        return List.copyOf(urls);
    }

    private Optional<List<GroupInstance>> instances() {
        var names = subject.settings().autoScalingGroups();
        if (names.isEmpty()) {
            return Optional.of(List.of());
        }
        try {
            var listed = new ArrayList<>(groups.instances(names));
            listed.addAll(ended(listed));
            return Optional.of(listed);
        } catch (RuntimeException e) {
            LOG.atWarn()
                    .setMessage("failed to list auto scaling groups")
                    .addKeyValue("cluster", subject.cluster())
                    .addKeyValue("groups", names)
                    .addKeyValue("error", e.toString())
                    .log();
            return Optional.empty();
        }
    }

    /** Instances of known nodes that are no longer listed, and that AWS has proven to be gone. */
    private List<GroupInstance> ended(List<GroupInstance> listed) {
        var known = listed.stream().map(GroupInstance::instanceId).collect(Collectors.toSet());
        var missing = new TreeMap<String, Set<String>>();
        book.nodes(subject.cluster())
                .stream()
                .filter(target -> target.phase() != Phase.RETIRED)
                .filter(target -> target.autoScalingGroup() != null && !known.contains(target.incarnation()))
                .forEach(target -> missing.computeIfAbsent(target.autoScalingGroup(), _ -> new TreeSet<>())
                        .add(target.incarnation()));
        return missing.entrySet()
                .stream()
                .flatMap(group -> ended(group.getKey(), group.getValue()).stream()
                        .map(id -> new GroupInstance(id, group.getKey(), "", "Terminated", "Unhealthy")))
                .toList();
    }

    /** Without the right to read it, the other instances still count. */
    private Set<String> ended(String group, Set<String> instanceIds) {
        try {
            return groups.ended(group, instanceIds);
        } catch (RuntimeException e) {
            LOG.atWarn()
                    .setMessage("failed to read whether instances are terminated")
                    .addKeyValue("group", group)
                    .addKeyValue("instances", instanceIds)
                    .addKeyValue("error", e.toString())
                    .log();
            return Set.of();
        }
    }
}
