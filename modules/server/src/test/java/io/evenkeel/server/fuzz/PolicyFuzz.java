package io.evenkeel.server.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.config.DocumentedConfigs;
import io.evenkeel.topology.policy.PolicyJson;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SerializationException;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Any content on {@code policies} is a policy, or leaves the previous one in force. */
class PolicyFuzz {

    static Stream<Arguments> samples() throws IOException {
        return DocumentedConfigs.all()
                .stream()
                .map(example -> ConfigFile.parse(example.page(), example.file(), _ -> Optional.of("value")).policies())
                .map(policies -> Arguments.of((Object) PolicyJson.records(policies, Author.typed("ann"))
                        .getFirst()
                        .content()
                        .getBytes(UTF_8)));
    }

    @MethodSource("samples")
    @FuzzTest
    void contentIsAPolicyOrIsRefused(byte @NotNull [] content) {
        PolicySet policies;
        try {
            policies = PolicyJson.read("revision", new String(content, UTF_8));
        } catch (SerializationException _) {
            return;
        }
        assertThat(PolicyJson.records(policies, Author.typed("ann"))).isNotEmpty();
    }
}
