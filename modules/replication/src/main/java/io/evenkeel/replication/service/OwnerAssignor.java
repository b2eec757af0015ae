package io.evenkeel.replication.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.common.Configurable;
import org.jspecify.annotations.Nullable;

/**
 * Distributes the replicated services over the writers. It assigns no partitions. Instead, the service names travel in
 * the user data of the subscriptions and assignments. Kafka instantiates this class by name.
 *
 * <p>
 * A service is assigned to a writer that can reach both of its clusters. It moves away from such an owner only to a
 * writer that has at least two fewer services. If no writer can reach its clusters, the service keeps its owner. So a
 * second rebalance with the same input moves nothing.
 */
public final class OwnerAssignor implements ConsumerPartitionAssignor, Configurable {

    private static final String MEMBER = "evenkeel.member";

    /**
     * What a writer sends to the consumer group about one service at each rebalance: whether it can reach both
     * clusters, and whether it owns the service now.
     */
    record Candidate(boolean reachesClusters, boolean isOwner) {}

    /**
     * The callbacks through which the assignor talks to the writer in this process. Services are identified by their
     * names.
     */
    interface Member {

        /** Returns an entry for each replicated service in the configuration of this writer. */
        Map<String, Candidate> announce();

        /** Receives all services that this writer owns from now on. */
        void own(Set<String> services);
    }

    private @Nullable Member member;

    /**
     * Returns the properties of a consumer that uses this assignor. Only the classic group protocol supports
     * client-side assignors.
     */
    static Map<String, Object> properties(Member member) {
        return Map.of(ConsumerConfig.GROUP_PROTOCOL_CONFIG, "classic",
                ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG, List.of(OwnerAssignor.class), MEMBER, member);
    }

    @Override
    public void configure(Map<String, ?> properties) {
        member = (Member) properties.get(MEMBER);
    }

    @Override
    public String name() {
        return "evenkeel-owner";
    }

    /** Encodes one line per service, such as {@code search true false}. A newer version may append fields. */
    @Override
    public ByteBuffer subscriptionUserData(Set<String> topics) {
        return encode(requireNonNull(member).announce()
                .entrySet()
                .stream()
                .map(each -> each.getKey() + " " + each.getValue().reachesClusters() + " "
                        + each.getValue().isOwner()));
    }

    @Override
    public GroupAssignment assign(org.apache.kafka.common.Cluster metadata, GroupSubscription group) {
        var candidates = new TreeMap<String, Map<String, Candidate>>();
        for (var writer : group.groupSubscription().entrySet()) {
            for (String line : decode(writer.getValue().userData()).toList()) {
                String[] fields = line.split(" ", -1);
                var candidate = new Candidate(Boolean.parseBoolean(fields[1]), Boolean.parseBoolean(fields[2]));
                candidates.computeIfAbsent(fields[0], _ -> new TreeMap<>()).put(writer.getKey(), candidate);
            }
        }
        var owners = spread(candidates);
        var assignments = new HashMap<String, Assignment>();
        for (String writer : group.groupSubscription().keySet()) {
            assignments.put(writer, new Assignment(List.of(),
                    encode(owners.keySet().stream().filter(service -> writer.equals(owners.get(service))))));
        }
        return new GroupAssignment(assignments);
    }

    @Override
    public void onAssignment(Assignment assignment, ConsumerGroupMetadata metadata) {
        requireNonNull(member).own(decode(assignment.userData()).collect(Collectors.toUnmodifiableSet()));
    }

    /**
     * Returns the owner of each service.
     *
     * @param candidates by service, and then by writer
     */
    private static Map<String, String> spread(Map<String, Map<String, Candidate>> candidates) {
        var owners = new HashMap<String, String>();
        for (var service : candidates.entrySet()) {
            var writers = service.getValue();
            for (String writer : findEligible(writers)) {
                if (requireNonNull(writers.get(writer)).isOwner()) {
                    owners.putIfAbsent(service.getKey(), writer);
                }
            }
        }
        ToIntFunction<String> load = writer -> Collections.frequency(owners.values(), writer);
        Function<String, String> leastLoaded = service -> Collections
                .min(findEligible(requireNonNull(candidates.get(service))), Comparator.comparingInt(load));
        // Assign the services without an owner first, because that may make a move unnecessary.
        for (String service : candidates.keySet()) {
            if (!owners.containsKey(service)) {
                owners.put(service, leastLoaded.apply(service));
            }
        }
        // Move services from busy writers to idle ones. Each move lowers the sum of the squared numbers of services per
        // writer, so the loop terminates.
        while (true) {
            ToIntFunction<String> gap = service -> load.applyAsInt(requireNonNull(owners.get(service)))
                    - load.applyAsInt(leastLoaded.apply(service));
            var next = candidates.keySet()
                    .stream()
                    .filter(service -> gap.applyAsInt(service) > 1)
                    .max(Comparator.comparingInt(gap));
            if (next.isEmpty()) {
                return owners;
            }
            owners.put(next.get(), leastLoaded.apply(next.get()));
        }
    }

    /**
     * Returns the writers that can reach both clusters. If there is none, it returns the owner, or all writers if there
     * is no owner either.
     */
    private static List<String> findEligible(Map<String, Candidate> writers) {
        var reaching = select(writers, Candidate::reachesClusters);
        if (!reaching.isEmpty()) {
            return reaching;
        }
        var owners = select(writers, Candidate::isOwner);
        return owners.isEmpty() ? List.copyOf(writers.keySet()) : owners;
    }

    private static List<String> select(Map<String, Candidate> writers, Predicate<Candidate> condition) {
        return writers.keySet().stream().filter(writer -> condition.test(requireNonNull(writers.get(writer)))).toList();
    }

    private static ByteBuffer encode(Stream<String> lines) {
        return ByteBuffer.wrap(lines.collect(Collectors.joining("\n")).getBytes(UTF_8));
    }

    private static Stream<String> decode(ByteBuffer data) {
        return UTF_8.decode(data.duplicate()).toString().lines();
    }
}
