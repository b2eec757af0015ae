package io.evenkeel.events.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.events.Topics;
import org.junit.jupiter.api.Test;

final class RequiredAclsTest {

    @Test
    void everythingOfRunBeginsWithThePrefix() {
        assertThat(RequiredAcls.of(Role.RUN, new Topics("acme."))).extracting(grant -> grant.command("User:run"))
                .containsExactly(
                        "kafka-acls.sh --add --allow-principal User:run --operation Read --operation Write"
                                + " --operation Create --operation DescribeConfigs --topic acme."
                                + " --resource-pattern-type prefixed",
                        "kafka-acls.sh --add --allow-principal User:run --operation Read --group acme."
                                + " --resource-pattern-type prefixed",
                        "kafka-acls.sh --add --allow-principal User:run --operation Write --transactional-id acme."
                                + " --resource-pattern-type prefixed");
    }

    @Test
    void anApplicationCanOnlyQueueWrites() {
        assertThat(RequiredAcls.of(Role.PRODUCER, new Topics())).extracting(grant -> grant.command("User:app"))
                .satisfiesExactly(writes -> assertThat(writes).contains("--operation Write --topic evenkeel.writes."));
    }

    @Test
    void anAgentJoinsOnlyTheGroupOfItsVantage() {
        assertThat(RequiredAcls.ofAgent("a", new Topics())).extracting(grant -> grant.command("User:a"))
                .filteredOn(command -> command.contains("--group"))
                .containsExactly(
                        "kafka-acls.sh --add --allow-principal User:a --operation Read --group evenkeel.agents.a");
    }

    @Test
    void withoutAPrefixAllNamesAreMeant() {
        assertThat(RequiredAcls.of(Role.RUN, new Topics("")).getFirst().command("User:run")).endsWith(" --topic '*'");
    }
}
