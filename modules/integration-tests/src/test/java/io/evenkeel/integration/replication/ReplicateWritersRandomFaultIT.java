package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.RewindPermit;
import io.evenkeel.replication.rewind.WriteRecovery;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.testkit.process.ChildProcess;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two real writers are killed, frozen and rebalanced at random: before a failover, during it, and during the rewind. An
 * application writes meanwhile, and keeps its own ledger. Each run has another seed, and {@code -Dseed=N} repeats the
 * writes and the order of the faults.
 */
@Tag("long")
@Tag("replication")
final class ReplicateWritersRandomFaultIT extends ShopServiceFixture {

    private static final int IDS = 40_000;

    /** Longer than a session of the consumer group, so that the other writer takes over meanwhile. */
    private static final int ROUNDS_WHILE_FROZEN = 90;

    private enum Fault {
        KILL, FREEZE, LEAVE
    }

    private final long seed = Long.getLong("seed", System.currentTimeMillis());
    private final Random random = new Random(seed);
    private final List<ChildProcess> writers = new ArrayList<>();

    /** The last acknowledged price of each id, or an empty text after its delete. */
    private final Map<String, String> ledger = new HashMap<>();
    private final Set<String> changedInStandby = new HashSet<>();
    private ClusterId active = PRIMARY;
    private int price = 1;

    @Test
    void eachAcknowledgedWriteIsInBothClustersOrIsListedAsUnreplicated() throws Exception {
        shop.create("@", 3, "");
        shop.write("@", IntStream.range(0, IDS), price);
        IntStream.range(0, IDS).forEach(id -> ledger.put(String.valueOf(id), "1"));
        writers.addAll(List.of(startService(), service.startWriter()));

        for (var fault : shuffledFaults()) {
            inject(fault, () -> {});
        }
        service.awaitCaughtUp(STANDBY);
        var faults = shuffledFaults();
        inject(faults.removeFirst(), () -> {
            active = STANDBY;
            service.moveTo(STANDBY, RewindPermit.Mode.AUTOMATIC);
        });
        for (var fault : faults) {
            inject(fault, () -> {});
        }
        service.awaitCaughtUp(PRIMARY);

        shop.assertEqual("@");
        var listed = replication.judge(WriteRecovery.Mode.LIST)
                .stream()
                .map(judged -> judged.write().id())
                .collect(Collectors.toSet());
        var documents = shop.documents(STANDBY, "@");
        assertThat(ledger.keySet()).as("seed %d: %s", seed, shop.log())
                .filteredOn(id -> !ledger.get(id)
                        .equals(documents.containsKey(id) ? documents.get(id).path("price").asText() : ""))
                .allMatch(id -> listed.contains(id) && !changedInStandby.contains(id));
    }

    private List<Fault> shuffledFaults() {
        var faults = new ArrayList<>(List.of(Fault.values()));
        Collections.shuffle(faults, random);
        return faults;
    }

    /** @param meanwhile runs at a random moment while the writer is away */
    private void inject(Fault fault, Runnable meanwhile) throws InterruptedException {
        write(10 + random.nextInt(20));
        var victim = writers.get(random.nextInt(writers.size()));
        switch (fault) {
            case KILL -> victim.kill9();
            case FREEZE -> victim.pause();
            case LEAVE -> victim.stop(Shop.LIMIT);
        }
        write(random.nextInt(10));
        meanwhile.run();
        write(ROUNDS_WHILE_FROZEN);
        if (fault == Fault.FREEZE) {
            victim.resume();
        } else {
            writers.set(writers.indexOf(victim), service.startWriter());
        }
    }

    /** The pause only limits the rate. Nothing depends on its length. */
    private void write(int rounds) throws InterruptedException {
        for (int round = 0; round < rounds; round++) {
            var changes = new LinkedHashMap<String, String>();
            random.ints(20, 0, IDS + 1_000)
                    .forEach(id -> changes.put(String.valueOf(id),
                            random.nextInt(10) == 0 ? "" : String.valueOf(++price)));
            shop.change(active, changes.entrySet().stream().map(Object::toString).collect(Collectors.joining(" ")));
            ledger.putAll(changes);
            changedInStandby.addAll(active.equals(STANDBY) ? changes.keySet() : Set.of());
            Thread.sleep(100);
        }
    }
}
