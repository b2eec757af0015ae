package io.evenkeel.events.acl;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** Translates Kafka ACLs into an IAM policy for Amazon MSK with IAM access control. */
public final class IamPolicy {

    private static final String SERVICE = "kafka-cluster:";

    private IamPolicy() {}

    /**
     * Returns the policy as a map that can be written as JSON.
     *
     * @param cluster the ARN of the MSK cluster
     * @throws IllegalArgumentException if the ARN does not identify an MSK cluster
     */
    public static Map<String, Object> of(List<AclGrant> acls, String cluster) {
        if (!cluster.matches("arn:[^:]+:kafka:[^:]+:[^:]+:cluster/[^/]+/[^/]+")) {
            throw new IllegalArgumentException(
                    "must be the ARN of an MSK cluster, such as arn:aws:kafka:REGION:ACCOUNT:cluster/NAME/ID, was "
                            + cluster);
        }
        var statements = new ArrayList<Map<String, Object>>();
        statements.add(statement(Set.of("Connect", "DescribeCluster", "WriteDataIdempotently"), List.of(cluster)));
        for (var grant : acls) {
            var actions = new TreeSet<String>();
            grant.operations().forEach(operation -> actions.addAll(actions(grant.resource(), operation)));
            statements.add(statement(actions,
                    grant.names()
                            .stream()
                            .map(name -> cluster.replace(":cluster/", ":" + type(grant.resource()) + "/") + "/" + name
                                    + (grant.prefixed() ? "*" : ""))
                            .toList()));
        }
        var policy = new LinkedHashMap<String, Object>();
        policy.put("Version", "2012-10-17");
        policy.put("Statement", statements);
        return policy;
    }

    private static Map<String, Object> statement(Set<String> actions, List<String> resources) {
        var statement = new LinkedHashMap<String, Object>();
        statement.put("Effect", "Allow");
        statement.put("Action", actions.stream().sorted().map(action -> SERVICE + action).toList());
        statement.put("Resource", resources);
        return statement;
    }

    private static String type(ResourceType resource) {
        return switch (resource) {
            case GROUP -> "group";
            case TRANSACTIONAL_ID -> "transactional-id";
            default -> "topic";
        };
    }

    private static Set<String> actions(ResourceType resource, AclOperation operation) {
        return switch (resource) {
            case GROUP ->
                operation == AclOperation.READ ? Set.of("AlterGroup", "DescribeGroup") : Set.of("DescribeGroup");
            case TRANSACTIONAL_ID -> Set.of("AlterTransactionalId", "DescribeTransactionalId");
            default -> switch (operation) {
                case CREATE -> Set.of("CreateTopic", "DescribeTopic");
                case READ -> Set.of("ReadData", "DescribeTopic");
                case WRITE -> Set.of("WriteData", "DescribeTopic");
                case DESCRIBE_CONFIGS -> Set.of("DescribeTopicDynamicConfiguration");
                default -> Set.of("DescribeTopic");
            };
        };
    }
}
