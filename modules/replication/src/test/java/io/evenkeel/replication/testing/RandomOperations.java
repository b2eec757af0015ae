package io.evenkeel.replication.testing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Composes single operations into histories that nobody has thought of. Each round makes one index hard to replicate,
 * and changes that index and the one behind the alias.
 */
public final class RandomOperations {

    public static final String ALIAS = "@.live";
    private static final List<String> INDICES = List.of("@-a", "@-b", "@-c");
    private static final int DOCUMENTS = 300;

    /** Real servers, or a model of them. It checks the verdicts while time passes. */
    public interface World {
        void apply(Operation operation);

        void watch(Duration time);

        void watchUntilReady();
    }

    private final Random random;
    private final World world;
    private final SourceLedger ledger;
    private final Duration longerThanMaxLag;
    private int price;

    public RandomOperations(long seed, World world, ClientJudge judge) {
        // Neighboring seeds would begin with the same choices.
        random = new Random(new Random(seed).nextLong());
        this.world = world;
        ledger = judge.ledger();
        longerThanMaxLag = judge.timeToNoticeLag();
    }

    /** Call this before replication starts. */
    public void createFirstIndex() {
        world.apply(new Operation.Create(INDICES.getFirst()));
        world.apply(new Operation.Write(INDICES.getFirst(), 0, DOCUMENTS, ++price));
        world.apply(new Operation.Point(ALIAS, Set.of(INDICES.getFirst())));
    }

    public void play(int rounds) {
        world.watchUntilReady();
        world.watch(longerThanMaxLag);
        for (int round = 0; round < rounds; round++) {
            playRound();
        }
    }

    private void playRound() {
        String hard = pick(INDICES);
        world.apply(random.nextBoolean() ? new Operation.Stall(hard) : new Operation.FailReads(hard));
        var subjects = new TreeSet<>(ledger.indicesOf(ALIAS));
        subjects.add(hard);
        for (int step = 0; step < 6; step++) {
            world.apply(pick(listPossible(pick(List.copyOf(subjects)))));
            world.watch(Duration.ofSeconds(pick(List.of(0, 0, 1, 3))));
        }
        world.watch(longerThanMaxLag);
        world.apply(new Operation.Repair());
        // An index that was closed before it was copied blocks a failover until it is opened.
        List.copyOf(ledger.closed()).forEach(index -> world.apply(new Operation.SetOpen(index, true)));
        if (ledger.indicesOf(ALIAS).isEmpty()) {
            String index = pick(INDICES);
            if (!ledger.indices().contains(index)) {
                world.apply(new Operation.Create(index));
            }
            world.apply(load(index));
            world.apply(new Operation.Point(ALIAS, Set.of(index)));
        }
        world.watchUntilReady();
    }

    private List<Operation> listPossible(String index) {
        if (!ledger.indices().contains(index)) {
            return List.of(new Operation.Create(index));
        }
        if (ledger.closed().contains(index)) {
            return List.of(new Operation.SetOpen(index, true), new Operation.Delete(index));
        }
        var possible = new ArrayList<>(List.of(load(index), load(index), load(index), new Operation.Delete(index)));
        var others = new TreeSet<>(ledger.indicesOf(ALIAS));
        if (others.add(index)) {
            possible.add(new Operation.Point(ALIAS, others));
            possible.add(new Operation.Point(ALIAS, Set.of(index)));
        } else {
            others.remove(index);
            possible.add(new Operation.Point(ALIAS, others));
        }
        if (!ledger.ids(index).isEmpty()) {
            possible.add(new Operation.Write(index, 0, DOCUMENTS / 2, ++price));
            possible.add(new Operation.DeleteAll(index));
            possible.add(new Operation.SetOpen(index, false));
        }
        return possible;
    }

    private Operation load(String index) {
        return new Operation.Write(index, ledger.ids(index).size(), DOCUMENTS, ++price);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
