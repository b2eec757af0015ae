package io.evenkeel.events.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.events.Topics;
import io.evenkeel.events.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Terraform grants on Amazon MSK what {@code evenkeel kafka acls} prints. {@code -Dgolden.write=true} updates its file.
 */
class TerraformPermissionsTest {

    private static final Path FILE = Path.of("../../deploy/terraform/modules/evenkeel/kafka-permissions.json");
    private static final String ACCOUNT = "arn:aws:kafka:region:account:";

    @Test
    void theModuleHasThePermissionsOfEachRole() throws IOException {
        var topics = new Topics("PREFIX.");
        var statements = new TreeMap<String, Object>();
        for (var role : List.of(Role.RUN, Role.AGENT, Role.SERVE, Role.WRITER, Role.PRODUCER)) {
            var grants = role == Role.AGENT ? RequiredAcls.ofAgent("VANTAGE", topics) : RequiredAcls.of(role, topics);
            statements.put(role.name().toLowerCase(Locale.ROOT),
                    Objects.requireNonNull(IamPolicy.of(grants, ACCOUNT + "cluster/NAME/ID").get("Statement")));
        }
        String template = Json.pretty(statements)
                .replace(ACCOUNT, "${account}:")
                .replace("NAME/ID", "${cluster}")
                .replace("PREFIX.", "${prefix}")
                .replace("VANTAGE", "${vantage}") + "\n";
        if (Boolean.getBoolean("golden.write")) {
            Files.writeString(FILE, template);
        }

        assertThat(FILE).hasContent(template);
    }
}
