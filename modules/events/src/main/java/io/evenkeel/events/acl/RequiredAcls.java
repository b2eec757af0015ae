package io.evenkeel.events.acl;

import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.apache.kafka.common.resource.ResourceType.TRANSACTIONAL_ID;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** The minimal Kafka ACLs that each {@link Role} needs. Describe is not listed where Read or Write implies it. */
public final class RequiredAcls {

    private RequiredAcls() {}

    /** Returns all ACL bindings of a role, for use with Kafka's admin client. */
    public static List<AclBinding> acls(String user, Role role, Topics topics) {
        return of(role, topics).stream().flatMap(grant -> grant.acls(user).stream()).toList();
    }

    /**
     * Returns the ACLs of an agent, which may join only the consumer group of its own vantage point. In the group of
     * another vantage point, it could have that vantage point's targets assigned to itself, so that they are no longer
     * probed from there.
     */
    public static List<AclGrant> ofAgent(String vantage, Topics topics) {
        var group = new AclGrant(GROUP, List.of(topics.agentGroup(vantage)), false, Set.of(READ));
        return Stream.concat(of(Role.AGENT, topics).stream(), Stream.of(group)).toList();
    }

    /** Returns the ACLs of a role. For an agent, the consumer group is not included: use {@link #ofAgent}. */
    public static List<AclGrant> of(Role role, Topics topics) {
        String prefix = topics.prefix();
        return switch (role) {
            case RUN -> List.of(beginning(TOPIC, prefix, CREATE, READ, WRITE, DESCRIBE_CONFIGS),
                    beginning(GROUP, prefix, READ), beginning(TRANSACTIONAL_ID, prefix, WRITE));
            case AGENT -> List.of(on(List.of(topics.targets()), READ, DESCRIBE_CONFIGS),
                    on(topics.writtenByAgents(), WRITE, DESCRIBE_CONFIGS));
            case SERVE -> List.of(new AclGrant(TOPIC, readByServe(topics), false, Set.of(READ)),
                    on(List.of(topics.overrides(), topics.operatorCommands()), WRITE),
                    new AclGrant(GROUP, List.of(topics.decisionGroup()), false, Set.of(DESCRIBE)));
            case WRITER -> List.of(beginning(TOPIC, topics.writesPrefix(), CREATE, READ, DESCRIBE_CONFIGS),
                    on(List.of(topics.writeCheckpoints()), CREATE, READ, WRITE, DESCRIBE_CONFIGS),
                    on(List.of(topics.deadLetters()), READ, WRITE, DESCRIBE_CONFIGS),
                    on(List.of(topics.problems()), WRITE, DESCRIBE_CONFIGS),
                    on(List.of(topics.serviceStates()), READ, DESCRIBE_CONFIGS),
                    beginning(GROUP, topics.writesPrefix(), READ));
            case PRODUCER -> List.of(beginning(TOPIC, topics.writesPrefix(), WRITE));
            case OPERATOR -> List.of(beginning(TOPIC, prefix, READ),
                    on(List.of(topics.overrides(), topics.operatorCommands(), topics.policies(), topics.targets(),
                            topics.writeCheckpoints(), topics.drills()), WRITE),
                    new AclGrant(GROUP, List.of(topics.decisionGroup()), false, Set.of(DESCRIBE)),
                    beginning(GROUP, topics.writesPrefix(), DESCRIBE));
            case READER -> List.of(on(List.of(topics.clusterStates(), topics.clusterTransitions(), topics.nodeStates(),
                    topics.nodeTransitions(), topics.serviceStates(), topics.failoverTransitions(), topics.alerts()),
                    READ), beginning(GROUP, "reader-", READ));
        };
    }

    /**
     * Lists the topics that {@code serve} reads. They are granted by name, because an ACL on the topic prefix would
     * also expose the documents in the write queues.
     */
    private static List<String> readByServe(Topics topics) {
        var events = Stream.of(topics.alerts(), topics.overrides(), topics.operatorCommands(), topics.notifications(),
                topics.decisions(), topics.healthProgress(), topics.targets(), topics.nodeStates(),
                topics.clusterStates(), topics.clusterHistory(), topics.nodeTransitions(), topics.clusterTransitions(),
                topics.failoverTransitions(), topics.actionOutcomes(), topics.policies(), topics.decisionInputs(),
                topics.drills(), topics.problems(), topics.probeResults());
        var changelogs = Stream.of("decision-decision-state-changelog", "alert-notification-state-changelog");
        return Stream.concat(events.map(TopicSpec::name), changelogs.map(topics.prefix()::concat)).toList();
    }

    private static AclGrant beginning(ResourceType resource, String prefix, AclOperation... operations) {
        return new AclGrant(resource, List.of(prefix), true, Set.of(operations));
    }

    private static AclGrant on(List<TopicSpec<?>> topics, AclOperation... operations) {
        return new AclGrant(TOPIC, topics.stream().map(TopicSpec::name).toList(), false, Set.of(operations));
    }
}
