package io.evenkeel.events.rights;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.SecurityUtils;

/**
 * Operations on some topics, groups or transactional ids.
 *
 * @param prefixed whether each name stands for all names that begin with it
 */
public record Right(ResourceType resource, List<String> names, boolean prefixed, Set<AclOperation> operations) {

    public Right {
        names = List.copyOf(names);
        operations = Set.copyOf(operations);
    }

    Right only(Collection<AclOperation> some) {
        return new Right(resource, names, prefixed, Set.copyOf(some));
    }

    boolean covers(String name) {
        return prefixed ? names.stream().anyMatch(name::startsWith) : names.contains(name);
    }

    /** The same in the types of Kafka's admin client. */
    public List<AclBinding> acls(String user) {
        return names.stream()
                .map(name -> new ResourcePattern(resource, name, prefixed ? PatternType.PREFIXED : PatternType.LITERAL))
                .flatMap(pattern -> operations.stream()
                        .map(operation -> new AclBinding(pattern,
                                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW))))
                .toList();
    }

    /** The command that grants it, such as {@code kafka-acls.sh --add --allow-principal User:agent ...}. */
    public String command(String principal) {
        // Kafka takes no empty prefix. "*" means all names.
        boolean all = prefixed && names.contains("");
        String option = switch (resource) {
            case GROUP -> " --group ";
            case TRANSACTIONAL_ID -> " --transactional-id ";
            default -> " --topic ";
        };
        return "kafka-acls.sh --add --allow-principal " + principal
                + new TreeSet<>(operations).stream()
                        .map(each -> " --operation " + SecurityUtils.operationName(each))
                        .collect(Collectors.joining())
                + (all ? option + "'*'" : names.stream().map(name -> option + name).collect(Collectors.joining()))
                + (prefixed && !all ? " --resource-pattern-type prefixed" : "");
    }
}
