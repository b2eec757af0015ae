package io.evenkeel.lab.kafka;

import io.evenkeel.events.Topics;
import io.evenkeel.events.rights.Right;
import io.evenkeel.events.rights.Rights;
import io.evenkeel.events.rights.Role;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;

/** Gives users of a {@link SecuredListener} passwords and rights. */
public record KafkaUsers(Admin admin) {

    public void setPassword(String user, String password) throws Exception {
        var info = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, info, password))).all().get();
    }

    /** Creates a user with the least rights of a role. */
    public void addUser(String name, String password, Role role, Topics topics) throws Exception {
        setPassword(name, password);
        for (var right : Rights.of(role, topics)) {
            grant(name, right);
        }
    }

    public void grant(String user, Right right) throws Exception {
        admin.createAcls(bindings(user, right)).all().get();
    }

    public void revoke(String user, Right right) throws Exception {
        admin.deleteAcls(bindings(user, right).stream().map(AclBinding::toFilter).toList()).all().get();
    }

    private static List<AclBinding> bindings(String user, Right right) {
        return right.names()
                .stream()
                .flatMap(name -> right.operations().stream().map(operation -> binding(user, right, name, operation)))
                .toList();
    }

    private static AclBinding binding(String user, Right right, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(right.resource(), name,
                        right.prefixed() ? PatternType.PREFIXED : PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }
}
