package io.evenkeel.events.acl;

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
 * Finds missing ACLs by querying Kafka for the operations that the current user is authorized to perform.
 *
 * @param topics the topics that the process uses
 * @param groups the consumer groups that the process uses
 */
public record AclCheck(Admin admin, Collection<String> topics, Collection<String> groups) {

    /**
     * Returns the required ACLs that are missing, each reduced to its missing operations.
     *
     * @throws KafkaException if Kafka does not respond or rejects the credentials
     */
    public List<AclGrant> missing(List<AclGrant> needed) throws InterruptedException {
        var missing = new ArrayList<AclGrant>();
        for (var grant : needed) {
            var operations = missing(grant);
            if (!operations.isEmpty()) {
                missing.add(grant.only(operations));
            }
        }
        return missing;
    }

    private Set<AclOperation> missing(AclGrant grant) throws InterruptedException {
        return switch (grant.resource()) {
            case TOPIC -> ofTopics(grant, topics.stream().filter(grant::covers).toList());
            case GROUP -> ofGroups(grant, groups.stream().filter(grant::covers).toList());
            case TRANSACTIONAL_ID -> mayWriteTransactions(grant) ? Set.of() : grant.operations();
            default -> throw new IllegalArgumentException("no check for " + grant.resource());
        };
    }

    private Set<AclOperation> ofTopics(AclGrant grant, List<String> names) throws InterruptedException {
        var missing = EnumSet.noneOf(AclOperation.class);
        var options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
        for (var entry : admin.describeTopics(names, options).topicNameValues().entrySet()) {
            try {
                missing.addAll(
                        without(grant.operations(), KafkaFailures.await(entry.getValue()).authorizedOperations()));
            } catch (UnknownTopicOrPartitionException _) {
                if (grant.operations().contains(CREATE) && !mayCreate(entry.getKey())) {
                    missing.add(CREATE);
                }
            } catch (AuthorizationException _) {
                missing.addAll(grant.operations());
            }
        }
        return missing;
    }

    private Set<AclOperation> ofGroups(AclGrant grant, List<String> names) throws InterruptedException {
        var missing = EnumSet.noneOf(AclOperation.class);
        var options = new DescribeConsumerGroupsOptions().includeAuthorizedOperations(true);
        for (var group : admin.describeConsumerGroups(names, options).describedGroups().values()) {
            try {
                missing.addAll(without(grant.operations(), KafkaFailures.await(group).authorizedOperations()));
            } catch (GroupIdNotFoundException _) {
                // Treat the ACL as present. The group has no members yet, but without any ACL on it, Kafka would have
                // denied the request instead.
            } catch (AuthorizationException _) {
                missing.addAll(grant.operations());
            }
        }
        return missing;
    }

    /**
     * Returns the needed operations that are not allowed. Create is ignored, because it matters only while a topic does
     * not exist. If {@code allowed} is null, the broker did not report it and nothing counts as missing.
     */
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

    /** Tests the ACL by fencing an unused transactional ID, which needs the same ACL as writing and has no effect. */
    private boolean mayWriteTransactions(AclGrant grant) throws InterruptedException {
        return isAllowed(admin.fenceProducers(List.of(grant.names().getFirst() + "acl-check")).all());
    }

    private static boolean isAllowed(KafkaFuture<Void> request) throws InterruptedException {
        try {
            KafkaFailures.await(request);
            return true;
        } catch (AuthorizationException _) {
            return false;
        } catch (PolicyViolationException | InvalidReplicationFactorException | TopicExistsException _) {
            // Kafka checks authorization first, so these errors mean that the request was allowed.
            return true;
        }
    }
}
