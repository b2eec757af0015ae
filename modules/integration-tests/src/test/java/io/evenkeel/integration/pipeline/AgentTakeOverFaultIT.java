package io.evenkeel.integration.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.ProbeResult.Purpose;
import io.evenkeel.events.Topics;
import io.evenkeel.integration.pipeline.RecordedEvents.Seen;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.testkit.process.ChildProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills one of two agents of a vantage. The other one takes over its targets and its counts of failures. */
@Tag("long")
@Tag("commands")
final class AgentTakeOverFaultIT {

    private static final Duration START = Duration.ofSeconds(90);
    /** From the kill to the next result of each target. */
    private static final Duration TAKEN_OVER = Duration.ofSeconds(15);
    private static final int NODES = 24;
    private static final int THRESHOLD = 12;
    private static final Topics TOPICS = new Topics(SharedKafka.topicPrefix());

    @TempDir
    Path directory;

    @Test
    void anotherAgentTakesOverAllTargetsWithin15SecondsWithTheirFailureCounts() throws Exception {
        try (var nodes = new ProbedNodes(NODES);
                var bench = new PipelineBench(directory.resolve("bench"), TOPICS, List.of("unused"))) {
            var file = Files.writeString(directory.resolve("evenkeel.yaml"), configuration(bench, nodes), UTF_8);
            bench.evenkeel("run", List.of("run", "--config", file.toString()));
            var group = new GroupMembers(bench.kafka(), TOPICS.prefix() + "agents.a", TOPICS.targets());
            var victim = agent(bench, group, file, 1);
            var heir = agent(bench, group, file, 2);
            try (var results =
                    new RecordedEvents<>(bench.kafka(), TOPICS.probeResults(), bench.serdes().deserializer());
                    var transitions = new RecordedEvents<>(bench.kafka(), TOPICS.nodeTransitions(),
                            bench.serdes().deserializer())) {
                var owned = awaitSplit(nodes, results, victim, heir);
                String sick = owned.iterator().next();
                nodes.fail(sick);
                await().atMost(START).untilAsserted(() -> assertThat(failures(results, sick)).hasSizeGreaterThan(2));

                victim.kill9();
                var gaps = gaps(results, owned, heir, System.nanoTime());

                System.out.printf("agent take-over: %d targets, next result after %d to %d ms%n", gaps.size(),
                        gaps.values().stream().min(Long::compare).orElseThrow(),
                        gaps.values().stream().max(Long::compare).orElseThrow());
                assertThat(gaps).allSatisfy((_, gap) -> assertThat(gap).isLessThan(TAKEN_OVER.toMillis()));
                assertThat(countedUntilDown(results, transitions, sick)).as("failures of both agents that made it DOWN")
                        .isEqualTo(THRESHOLD);
            }
        }
    }

    private static ChildProcess agent(PipelineBench bench, GroupMembers group, Path file, int members)
            throws Exception {
        var process =
                bench.evenkeel("agent-" + members, List.of("agent", "--config", file.toString(), "--vantage", "a"));
        await().atMost(START)
                .untilAsserted(() -> assertThat(group.partitions().values()).hasSize(members)
                        .allSatisfy(shares -> assertThat(shares).hasSize(Topics.SPREAD / members)));
        return process;
    }

    /** Waits until only one agent has probed each target for three intervals, and returns the targets of the victim. */
    private static Set<String> awaitSplit(ProbedNodes nodes, RecordedEvents<Object> results, ChildProcess victim,
            ChildProcess heir) {
        await().atMost(START).untilAsserted(() -> {
            long since = System.nanoTime() - Duration.ofSeconds(3).toNanos();
            var byVictim = names(results, victim, since);
            var byHeir = names(results, heir, since);
            assertThat(Stream.concat(byVictim.stream(), byHeir.stream()))
                    .containsExactlyInAnyOrderElementsOf(nodes.names());
            assertThat(byVictim).isNotEmpty();
            assertThat(byHeir).isNotEmpty();
        });
        return names(results, victim, System.nanoTime() - Duration.ofSeconds(3).toNanos());
    }

    private static Set<String> names(RecordedEvents<Object> results, ChildProcess agent, long sinceNanos) {
        return probed(results).filter(seen -> seen.nanos() > sinceNanos && by(agent, seen))
                .map(seen -> ((NodeProbed) seen.event()).node().name())
                .collect(Collectors.toSet());
    }

    private static boolean by(ChildProcess agent, Seen<Object> seen) {
        return ((NodeProbed) seen.event()).source().agent().equals("a/" + agent.pid());
    }

    private static Stream<Seen<Object>> probed(RecordedEvents<Object> results) {
        return results.seen().stream().filter(seen -> seen.event() instanceof NodeProbed);
    }

    private static List<Seen<Object>> failures(RecordedEvents<Object> results, String name) {
        return probed(results).filter(seen -> seen.event() instanceof NodeProbed result
                && result.node().name().equals(name) && result.outcome() instanceof Outcome.Failure).toList();
    }

    /** Milliseconds from the kill to the first result of the other agent, by target. */
    private static Map<String, Long> gaps(RecordedEvents<Object> results, Set<String> owned, ChildProcess heir,
            long killedNanos) {
        await().atMost(START).untilAsserted(() -> assertThat(names(results, heir, killedNanos)).containsAll(owned));
        var gaps = new HashMap<String, Long>();
        probed(results).filter(seen -> seen.nanos() > killedNanos && by(heir, seen)).forEach(seen -> {
            String name = ((NodeProbed) seen.event()).node().name();
            if (owned.contains(name)) {
                gaps.putIfAbsent(name, Duration.ofNanos(seen.nanos() - killedNanos).toMillis());
            }
        });
        return gaps;
    }

    private static long countedUntilDown(RecordedEvents<Object> results, RecordedEvents<Object> transitions,
            String sick) {
        await().atMost(START).untilAsserted(() -> assertThat(down(transitions, sick)).isNotEmpty());
        long at = down(transitions, sick).getFirst().at().toEpochMilli();
        return failures(results, sick).stream()
                .filter(seen -> seen.bytes().timestamp() <= at)
                .filter(seen -> ((NodeProbed) seen.event()).purpose() == Purpose.SCHEDULED)
                .count();
    }

    private static List<NodeTransition> down(RecordedEvents<Object> transitions, String sick) {
        return transitions.seen()
                .stream()
                .map(Seen::event)
                .filter(NodeTransition.class::isInstance)
                .map(NodeTransition.class::cast)
                .filter(transition -> transition.node().name().equals(sick) && transition.to() == NodeState.DOWN)
                .toList();
    }

    private String configuration(PipelineBench bench, ProbedNodes nodes) {
        return """
                kafka: {bootstrapServers: "%s", topicPrefix: "%s", replicationFactor: 1, stateDirectory: %s}
                schemaRegistry: {url: "%s", autoRegister: true}
                vantages: [{name: a, zone: a}]
                clusters:
                  - id: split
                    nodes: %s
                    probe: {interval: 1s, timeout: 500ms}
                    health: {failureThreshold: %d, startupGrace: 0s, minimumHealthy: 0s, staleAfter: 60s}
                agent: {health: {enabled: false}}
                metrics: {port: 0}
                """.formatted(bench.kafka().bootstrapServers(), TOPICS.prefix(), directory.resolve("state"),
                bench.registryUrl(), nodes.configuration(nodes.names()), THRESHOLD);
    }
}
