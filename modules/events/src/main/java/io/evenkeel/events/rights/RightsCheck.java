package io.evenkeel.events.rights;

import static org.apache.kafka.common.acl.AclOperation.CREATE;

import io.evenkeel.events.kafka.KafkaFailures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Finds rights that are missing, by asking Kafka what this user may do.
 *
 * @param topics that the process uses
 * @param groups that the process uses
 */
public record RightsCheck(Admin admin, Collection<String> topics, Collection<String> groups) {

    /**
     * The missing part of each right; empty if nothing is missing.
     *
     * @throws KafkaException when Kafka does not answer or refuses the login
     */
    public List<Right> missing(List<Right> needed) throws InterruptedException {
        var missing = new ArrayList<Right>();
        for (var right : needed) {
            var operations = missing(right);
            if (!operations.isEmpty()) {
                missing.add(right.only(operations));
            }
        }
        return missing;
    }

    private Set<AclOperation> missing(Right right) throws InterruptedException {
        return switch (right.resource()) {
            case TOPIC -> ofTopics(right, topics.stream().filter(right::covers).toList());
            case GROUP -> ofGroups(right, groups.stream().filter(right::covers).toList());
            case TRANSACTIONAL_ID -> mayWriteTransactions(right) ? Set.of() : right.operations();
            default -> throw new IllegalArgumentException("no check for " + right.resource());
        };
    }

    private Set<AclOperation> ofTopics(Right right, List<String> names) throws InterruptedException {
        var missing = EnumSet.noneOf(AclOperation.class);
        var options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
        for (var entry : admin.describeTopics(names, options).topicNameValues().entrySet()) {
            try {
                missing.addAll(
                        without(right.operations(), KafkaFailures.await(entry.getValue()).authorizedOperations()));
            } catch (UnknownTopicOrPartitionException _) {
                if (right.operations().contains(CREATE) && !mayCreate(entry.getKey())) {
                    missing.add(CREATE);
                }
            } catch (AuthorizationException _) {
                missing.addAll(right.operations());
            }
        }
        return missing;
    }

    private Set<AclOperation> ofGroups(Right right, List<String> names) throws InterruptedException {
        var missing = EnumSet.noneOf(AclOperation.class);
        var options = new DescribeConsumerGroupsOptions().includeAuthorizedOperations(true);
        for (var group : admin.describeConsumerGroups(names, options).describedGroups().values()) {
            try {
                missing.addAll(without(right.operations(), KafkaFailures.await(group).authorizedOperations()));
            } catch (GroupIdNotFoundException _) {
                // Nobody has joined it yet. Without any right, Kafka would refuse to say so.
            } catch (AuthorizationException _) {
                missing.addAll(right.operations());
            }
        }
        return missing;
    }

    /** Without Create, which counts only while a topic does not exist. Null means that the broker does not say. */
    private static Set<AclOperation> without(Set<AclOperation> needed, @Nullable Set<AclOperation> allowed) {
        var missing = EnumSet.copyOf(needed);
        missing.remove(CREATE);
        if (allowed == null) {
            return Set.of();
        }
        missing.removeAll(allowed);
        return missing;
    }

    private boolean mayCreate(String topic) throws InterruptedException {
        var tried = new NewTopic(topic, Optional.empty(), Optional.empty());
        return isAllowed(admin.createTopics(List.of(tried), new CreateTopicsOptions().validateOnly(true)).all());
    }

    /** Fencing an id that nobody uses needs the same right as writing, and changes nothing. */
    private boolean mayWriteTransactions(Right right) throws InterruptedException {
        return isAllowed(admin.fenceProducers(List.of(right.names().getFirst() + "rights-check")).all());
    }

    private static boolean isAllowed(KafkaFuture<Void> request) throws InterruptedException {
        try {
            KafkaFailures.await(request);
            return true;
        } catch (AuthorizationException _) {
            return false;
        } catch (PolicyViolationException | InvalidReplicationFactorException | TopicExistsException _) {
            // Kafka looks at the rights first.
            return true;
        }
    }
}
