package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;

import io.evenkeel.events.json.Json;
import io.evenkeel.replication.testing.ClientJudge;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Operation;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.LabException;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An application that changes the primary, tells a {@link ClientJudge} what was acknowledged, and searches the standby.
 * It also puts proxies between replication and the clusters, for the faults among the operations. Thread-safe.
 */
final class WritingApplication implements AutoCloseable {

    private final Shop shop;
    private final ClientJudge judge;
    private final FaultyProxy toPrimary;
    private final FaultyProxy toStandby;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private volatile boolean isPaused;
    private int nextId = 1_000_000;

    WritingApplication(Shop shop, ClientJudge judge) throws IOException {
        this.shop = shop;
        this.judge = judge;
        toPrimary = new FaultyProxy(shop.url(PRIMARY));
        toStandby = new FaultyProxy(shop.url(STANDBY));
        shop.source = toPrimary.url();
        shop.target = toStandby.url();
    }

    synchronized void apply(Operation operation) {
        switch (operation) {
            case Operation.Create(var index) -> shop.create(index, 2, "");
            case Operation.Delete(var index) -> shop.call(PRIMARY, "DELETE", "/" + index, "");
            case Operation.SetOpen(var index, var isOpen) -> shop.call(PRIMARY, "POST",
                    "/" + index + (isOpen ? "/_open" : "/_close") + "?wait_for_active_shards=1", "");
            case Operation.Point(var alias, var indices) -> point(alias, indices);
            case Operation.Write(var index, var first, var count, var price) ->
                shop.write(index, IntStream.range(first, first + count), price);
            case Operation.DeleteAll(var index) ->
                shop.delete(index, judge.ledger().ids(index).stream().mapToInt(Integer::intValue));
            case Operation.Stall(var index) -> toStandby.fault = reject(index, "_bulk");
            case Operation.FailReads(var index) -> toPrimary.fault = reject(index, "_search");
            case Operation.Repair _ -> List.of(toPrimary, toStandby).forEach(proxy -> proxy.fault = FaultyProxy.NONE);
        }
        judge.record(operation);
    }

    private void point(String alias, Set<String> indices) {
        String action = "{'%s': {'index': '%s', 'alias': '%s'}}";
        var removed = judge.ledger().indicesOf(alias).stream().filter(index -> !indices.contains(index));
        var actions = Stream.concat(removed.map(index -> action.formatted("remove", index, alias)),
                indices.stream().map(index -> action.formatted("add", index, alias)));
        shop.call(PRIMARY, "POST", "/_aliases", "{'actions': " + actions.toList() + "}");
    }

    private FaultyProxy.Fault reject(String index, String api) {
        return (path, _) -> path.startsWith(shop.expand("/" + index + "/" + api)) ? 429 : 0;
    }

    /** Adds five documents per second to the index, and to the one behind the alias. */
    void keepWriting(String index, String alias) {
        var _ = thread.scheduleWithFixedDelay(() -> write(index, alias), 0, 200, TimeUnit.MILLISECONDS);
    }

    private synchronized void write(String index, String alias) {
        if (!isPaused) {
            Stream.concat(Stream.of(index), judge.ledger().indicesOf(alias).stream()).forEach(this::write);
        }
    }

    private void write(String index) {
        int id = nextId++;
        try {
            shop.call(PRIMARY, "PUT", "/" + index + "/_doc/" + id + "?timeout=200ms", "{'price': 1}");
            judge.record(new Operation.Write(index, id, 1, 1));
        } catch (LabException _) {
            // The write was not acknowledged, so no cluster needs to have it.
        }
    }

    void pause(boolean pauses) {
        isPaused = pauses;
    }

    /** Searches as a client does, so without a refresh. */
    ClientJudge.Hits searchStandby(String name) {
        try {
            var response = Indices.send(shop.url(STANDBY), "GET", shop.expand("/" + name
                    + "/_search?size=10000&allow_partial_search_results=false&filter_path=error,hits.hits._id,hits.hits._source"),
                    "");
            if (response.statusCode() != 200) {
                return new ClientJudge.Hits(Set.of(), response.statusCode() + " " + response.body());
            }
            return new ClientJudge.Hits(Json.tree(response.body())
                    .at("/hits/hits")
                    .valueStream()
                    .map(hit -> hit.path("_id").asText() + "=" + hit.at("/_source/price").asText())
                    .collect(Collectors.toSet()), null);
        } catch (LabException failed) {
            return new ClientJudge.Hits(Set.of(), failed + ", caused by " + failed.getCause());
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        toPrimary.close();
        toStandby.close();
    }
}
