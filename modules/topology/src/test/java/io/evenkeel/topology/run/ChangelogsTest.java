package io.evenkeel.topology.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import java.io.IOException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class ChangelogsTest {

    private static final Pattern STORE = Pattern.compile("stores: \\[([^\\]]+)]");

    /** Somebody who creates the topics by this list must get all of them. */
    @Test
    void everyStoreOfTheTopologiesHasItsChangelog() throws IOException {
        try (var topologies = requireNonNull(ChangelogsTest.class.getResourceAsStream("/topologies.txt"))) {
            var stores = STORE.matcher(new String(topologies.readAllBytes(), UTF_8))
                    .results()
                    .map(store -> store.group(1))
                    .distinct()
                    .toList();
            assertThat(Changelogs.of(new Topics(""))
                    .stream()
                    .map(TopicSpec::name)
                    .map(name -> name.replaceFirst("^(health|decision|alert)-(.*)-changelog$", "$2")))
                    .containsExactlyInAnyOrderElementsOf(stores);
        }
    }
}
