package io.evenkeel.replication.service;

import static java.util.Objects.requireNonNull;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.TopicPartition;

/**
 * Chooses the writer that replicates a service, by assigning it the only partition of its consumer group.
 *
 * <p>
 * A writer that reaches both clusters wins. Among equals, the current owner stays. So if a cluster is down for every
 * writer, the service keeps its owner, and nothing calls for another rebalance. Kafka creates this class by its name.
 */
public final class OwnerAssignor implements ConsumerPartitionAssignor, Configurable {

    private static final String CANDIDATE = "evenkeel.candidate";

    /** What a writer tells the group about itself at each rebalance. */
    record Candidate(boolean reachesClusters, boolean isOwner) {

        byte rank() {
            return (byte) ((reachesClusters ? 2 : 0) + (isOwner ? 1 : 0));
        }
    }

    private Supplier<?> candidate = () -> new Candidate(true, false);

    /** The properties of a consumer that uses this assignor. Only the classic protocol assigns in the client. */
    static Map<String, Object> properties(Supplier<Candidate> candidate) {
        return Map.of(ConsumerConfig.GROUP_PROTOCOL_CONFIG, "classic",
                ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG, List.of(OwnerAssignor.class), CANDIDATE,
                candidate);
    }

    @Override
    public void configure(Map<String, ?> properties) {
        candidate = (Supplier<?>) requireNonNull(properties.get(CANDIDATE));
    }

    @Override
    public String name() {
        return "evenkeel-owner";
    }

    @Override
    public ByteBuffer subscriptionUserData(Set<String> topics) {
        return ByteBuffer.wrap(new byte[]{((Candidate) candidate.get()).rank()});
    }

    @Override
    public GroupAssignment assign(org.apache.kafka.common.Cluster metadata, GroupSubscription group) {
        var members = new TreeMap<>(group.groupSubscription());
        var owner = Collections.max(members.entrySet(), Comparator.comparingInt(member -> rank(member.getValue())));
        var assignments = new HashMap<String, Assignment>();
        members.keySet().forEach(member -> assignments.put(member, new Assignment(List.of())));
        assignments.put(owner.getKey(),
                new Assignment(List.of(new TopicPartition(owner.getValue().topics().getFirst(), 0))));
        return new GroupAssignment(assignments);
    }

    private static byte rank(Subscription member) {
        return member.userData().get(member.userData().position());
    }
}
