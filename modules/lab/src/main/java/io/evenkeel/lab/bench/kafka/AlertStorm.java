package io.evenkeel.lab.bench.kafka;

import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.Figure;
import io.evenkeel.lab.bench.Goal;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Counts the messages when many nodes fail within ten seconds, and measures how long they take. */
final class AlertStorm {

    private static final int CLUSTERS = 10;
    private static final Duration LASTING = Duration.ofSeconds(10);
    private static final Duration LIMIT = Duration.ofMinutes(5);
    /** Time for unexpected messages to arrive. */
    private static final Duration AFTERWARDS = Duration.ofSeconds(25);

    private AlertStorm() {}

    static List<Figure> measure(BenchOptions options, Traffic traffic, AlertHook hook, double messages)
            throws Exception {
        int nodes = options.targetsOr(10_000, 500);
        options.log("%,d nodes of %d clusters fail within %d s".formatted(nodes, CLUSTERS, LASTING.toSeconds()));
        int before = hook.messages().size();
        long begin = System.nanoTime();
        for (int i = 0; i < nodes; i++) {
            LockSupport.parkNanos(begin + LASTING.toNanos() * i / nodes - System.nanoTime());
            traffic.sendInBulk(KafkaWorld.TOPICS.nodeTransitions(), FailingNodes.down("storm-" + i % CLUSTERS, i));
        }
        traffic.flush();
        long end = System.nanoTime();
        for (int i = 0; i < CLUSTERS; i++) {
            int cluster = i;
            Traffic.await(LIMIT, "a message about each cluster",
                    () -> hook.messages()
                            .stream()
                            .skip(before)
                            .anyMatch(message -> isStormOf(message, "storm-" + cluster)));
        }
        Thread.sleep(AFTERWARDS);
        var all = hook.messages().stream().skip(before).filter(AlertStorm::isOfStorm).toList();
        long last = 0;
        for (int i = 0; i < CLUSTERS; i++) {
            int cluster = i;
            last = Math.max(last,
                    all.stream()
                            .filter(message -> isStormOf(message, "storm-" + cluster))
                            .mapToLong(AlertHook.Message::nanos)
                            .min()
                            .orElseThrow());
        }
        return List.of(
                Figure.of("storm of %,d nodes: messages for each cluster".formatted(nodes), "messages",
                        (double) all.size() / CLUSTERS, Goal.atMost(messages)),
                Figure.of("storm: last failure to the last cluster's first message", "s",
                        Math.max(0, (last - end) / 1e9)),
                Figure.of("storm: messages out of order", "messages", (double) outOfOrder(all), Goal.atMost(0)));
    }

    /** Ignores messages that belong to earlier measurements. */
    private static boolean isOfStorm(AlertHook.Message message) {
        String cluster = message.body().path("labels").path("cluster").asText();
        return cluster.isEmpty() || cluster.startsWith("storm-");
    }

    private static boolean isStormOf(AlertHook.Message message, String cluster) {
        for (var alert : message.body().path("alerts")) {
            if (alert.path("labels").path("cluster").asText().equals(cluster)
                    && alert.path("labels").path("name").asText().equals("Storm")) {
                return true;
            }
        }
        return false;
    }

    /** Messages whose sequence is not higher than that of the incident's previous message. */
    private static int outOfOrder(List<AlertHook.Message> messages) {
        var last = new HashMap<String, Integer>();
        return (int) messages.stream().filter(message -> {
            int sequence = message.body().path("sequence").asInt();
            var before = last.put(message.body().path("incident").asText(), sequence);
            return before != null && before >= sequence;
        }).count();
    }
}
