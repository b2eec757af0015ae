package io.evenkeel.integration.pipeline;

import static io.evenkeel.integration.pipeline.PipelineBench.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.events.Topics;
import java.time.Duration;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** From a probe result to a webhook: {@code evenkeel run} as a process, with a real broker. */
@Tag("slow")
@ExtendWith(SharedPipeline.Resolver.class)
final class AlertsIT {

    private static final Topics TOPICS = SharedPipeline.TOPICS;
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static Hook hook;
    private static PipelineBench bench;
    private static String config;

    @BeforeAll
    static void start(SharedPipeline shared) {
        hook = shared.hook();
        bench = shared.bench();
        config = shared.file().toString();
    }

    private static void report(NodeReports agent, boolean healthy) throws Exception {
        agent.report(healthy).toCompletableFuture().get();
    }

    private static void down(NodeReports agent) throws Exception {
        agent.expect();
        report(agent, true);
        report(agent, false);
    }

    @Test
    void anAlertIsSentAcknowledgedAndResolved() throws Exception {
        var agent = bench.reports("loud");
        down(agent);
        await().atMost(LIMIT).untilAsserted(() -> assertThat(hook.taken("loud")).startsWith("FIRING 1"));
        assertThat(hook.newest("loud").path("links").path(0).path("url").asText())
                .isEqualTo("https://runbooks.example.org/NodeDown?of=loud");
        String incident = hook.newest("loud").path("incident").asText();
        assertThat(call(0, "alerts", "acknowledge", incident, "--by", "ann", "--reason", "I look", "--config", config))
                .contains("acknowledged: ");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(hook.newest("loud").path("kind").asText()).isEqualTo("ACKNOWLEDGED"));
        assertThat(hook.newest("loud").path("acknowledgedBy").asText()).isEqualTo("ann (not verified)");
        assertThat(call(0, "alerts", "--config", config)).contains("loud/n1 is down");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(call(1, "status", "loud", "--config", config))
                        .containsPattern("loud/n1 is down.* acknowledged by ann \\(not verified\\)"));
        report(agent, true);
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(hook.newest("loud").path("kind").asText()).isEqualTo("RESOLVED"));
        assertThat(call(0, "alerts", "--config", config)).doesNotContain("loud/n1");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(call(0, "alerts", "--config", config)).doesNotContain("out of date"));
        assertThat(call(2, "alerts", "acknowledge", "no-such@1", "--reason", "r", "--config", config))
                .contains("there is no incident 'no-such@1'");
    }

    @Test
    void aSilencedAlertIsSentWhenTheSilenceEnds() throws Exception {
        var agent = bench.reports("quiet");
        call(0, "alerts", "silence", "cluster=quiet", "--by", "ann", "--reason", "known disk", "--for", "1h",
                "--config", config);
        assertThat(overrides()).contains("SILENCE cluster=quiet: known disk");
        down(agent);
        // Longer than groupWait and two ticks.
        await().during(Duration.ofSeconds(4))
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(hook.taken("quiet")).noneMatch(told -> told.startsWith("FIRING")));
        assertThat(call(0, "alerts", "--config", config))
                .containsPattern("SEVERITY +SINCE +ALERT +TITLE +INCIDENT +SUPPRESSED")
                .containsPattern(
                        "warn .*quiet/n1 is down.* +quiet/n1@\\d+ +silenced by ann \\(not verified\\): known disk");
        assertThat(call(2, "alerts", "unsilence", "cluster=quiet", "--by", "bob", "--config", config)).containsPattern(
                "evenkeel alerts unsilence cluster=quiet --id [0-9a-f]{8} +# silence of cluster=quiet by ann");
        call(0, "alerts", "unsilence", "cluster=quiet", "--by", "ann", "--config", config);
        await().atMost(LIMIT).untilAsserted(() -> assertThat(hook.taken("quiet")).startsWith("FIRING 1"));
        assertThat(overrides()).doesNotContain("cluster=quiet");
        assertThat(call(2, "alerts", "silence", "quite", "--reason", "r", "--config", config))
                .contains("there is no cluster 'quite'");
        assertThat(call(2, "alerts", "silence", "color=red", "--reason", "r", "--config", config))
                .contains("no alert has a label");
    }

    @Test
    void everyOverrideIsListedAndReleased() throws Exception {
        bench.reports("loud").expect();
        assertThat(call(0, "hold", "loud/n1", "--reason", "r", "--config", config))
                .contains("Stopped: loud/n1 is not replaced", "other nodes of loud may still be replaced");
        assertThat(call(2, "hold", "loud/n9", "--reason", "r", "--config", config)).contains("there is no node 'n9'");
        call(0, "hold", "loud", "--silence", "--reason", "r", "--config", config);
        call(0, "arm", "loud", "replace", "--reason", "r", "--config", config);
        assertThat(call(0, "hold", "*", "--by", "ann", "--reason", "r", "--config", config))
                .contains("everything is on hold until a person releases it");
        assertThat(overrides()).contains("HOLD *: r", "HOLD loud: r", "HOLD loud/n1: r", "ARM loud/replace: r");
        assertThat(call(2, "alerts", "unsilence", "loud", "--config", config))
                .contains("there is no silence of loud", "evenkeel release loud/n1 --id ",
                        "evenkeel release loud --id ", "evenkeel release '*' --by NAME --reason TEXT ")
                .doesNotContain("disarm");
        call(0, "release", "loud/n1", "--config", config);
        call(0, "release", "loud", "--config", config);
        String disarm = call(0, "disarm", "loud", "replace", "--config", config);
        call(0, "release", "*", "--by", "ann", "--reason", "r", "--config", config);
        assertThat(overrides()).contains("DISARM loud/replace").doesNotContain("HOLD");
        String id = disarm.replaceFirst("(?s).* --id (\\w+).*", "$1");
        call(0, "arm", "loud", "replace", "--id", id, "--reason", "r", "--config", config);
        assertThat(overrides()).doesNotContain("loud");
    }

    @Test
    void aHoldStandsUntilThatOfEverybodyHasEnded() {
        call(0, "hold", "loud", "--by", "ann", "--reason", "upgrade", "--config", config);
        call(0, "hold", "loud", "--by", "bob", "--reason", "look", "--for", "30s", "--config", config);
        assertThat(call(0, "release", "loud", "--by", "bob", "--config", config)).contains("hold of loud is released",
                "overrides of other operators are still active", "by ann (not verified): upgrade");
        assertThat(overrides()).contains("upgrade").doesNotContain("look");
        call(0, "release", "loud", "--by", "ann", "--config", config);
        assertThat(overrides()).doesNotContain("upgrade");
    }

    /** One line for each override, with its kind, subject and reason. */
    private static String overrides() {
        return PipelineBench.overrides(config)
                .valueStream()
                .map(row -> row.path("kind").asText() + " " + row.path("subject").asText() + ": "
                        + row.path("reason").asText())
                .collect(Collectors.joining("\n"));
    }
}
