package io.evenkeel.lab.scenario;

import io.evenkeel.lab.Lab;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.kafka.KafkaBroker;
import io.evenkeel.testkit.process.ChildProcess;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One thing that the soak test breaks.
 *
 * @param end undoes it, except that the lab restarts nodes of Elasticsearch
 * @param instance that Evenkeel must replace; null for none
 */
record SoakFault(String name, Runnable begin, Runnable end, @Nullable String instance, boolean needsFailover) {

    private enum Way {
        KILL, FREEZE, RESTART
    }

    static SoakFault ofElasticsearch(Lab lab, Random random) {
        var way = pick(List.of(Way.values()), random);
        var data = pick(
                lab.instances().values().stream().sorted(Comparator.comparing(node -> node.spec().zone())).toList(),
                random);
        var master = pick(lab.masters(), random);
        return pick(
                List.of(ofNodes(way, "the data node " + data.spec().name(), List.of(data), data.spec().name(), false),
                        ofNodes(way, master.spec().name(), List.of(master), null, false),
                        ofNodes(way, "the primary", lab.primaryNodes(), null, true),
                        ofNodes(way, "the standby", List.of(lab.standby()), null, false)),
                random);
    }

    private static SoakFault ofNodes(Way way, String name, List<ElasticsearchNode> nodes, @Nullable String instance,
            boolean needsFailover) {
        Consumer<ElasticsearchNode> begin = switch (way) {
            case KILL -> ElasticsearchNode::kill9;
            case FREEZE -> ElasticsearchNode::pause;
            case RESTART -> ElasticsearchNode::stop;
        };
        return new SoakFault(way + " " + name, () -> atOnce(nodes, begin),
                () -> nodes.stream().filter(ElasticsearchNode::isAlive).forEach(ElasticsearchNode::resume), instance,
                needsFailover);
    }

    private static void atOnce(List<ElasticsearchNode> nodes, Consumer<ElasticsearchNode> action) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            nodes.stream()
                    .map(node -> CompletableFuture.runAsync(() -> action.accept(node), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    /** @param spared whether Evenkeel's processes are only frozen, because a new process would hide a leak */
    static SoakFault ofPipeline(Lab lab, Random random, boolean spared) {
        var way = pick(List.of(Way.values()), random);
        var process = random.nextInt(3) == 0 ? lab.pipeline() : pick(lab.processes().all(), random);
        return random.nextInt(3) == 0
                ? ofBroker(way, lab.broker())
                : ofProcess(spared ? Way.FREEZE : way, process, lab);
    }

    private static SoakFault ofBroker(Way way, KafkaBroker broker) {
        Runnable begin = switch (way) {
            case KILL -> broker::kill9;
            case FREEZE -> broker::pause;
            case RESTART -> broker::stop;
        };
        return new SoakFault(way + " the broker", begin, way == Way.FREEZE ? broker::resume : broker::start, null,
                false);
    }

    private static SoakFault ofProcess(Way way, ChildProcess process, Lab lab) {
        Runnable begin = switch (way) {
            case KILL -> process::kill9;
            case FREEZE -> process::pause;
            case RESTART -> () -> process.stop(Duration.ofMinutes(1));
        };
        return new SoakFault(way + " " + process.name(), begin,
                way == Way.FREEZE ? process::resume : lab.processes()::startMissing, null, false);
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
