package io.evenkeel.replication.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.replication.service.OwnerAssignor.Candidate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.junit.jupiter.api.Test;

final class OwnerAssignorTest {

    private static final class Writer implements OwnerAssignor.Member {
        private final OwnerAssignor assignor = new OwnerAssignor();
        private final List<String> services;
        private final Set<String> unreachable = new HashSet<>();
        private Set<String> owned = Set.of();

        Writer(List<String> services) {
            this.services = services;
            assignor.configure(OwnerAssignor.properties(this));
        }

        @Override
        public Map<String, Candidate> announce() {
            return services.stream()
                    .collect(Collectors.toMap(name -> name,
                            name -> new Candidate(!unreachable.contains(name), owned.contains(name))));
        }

        @Override
        public void own(Set<String> assigned) {
            owned = assigned;
        }
    }

    private static final List<String> SIX = List.of("a", "b", "c", "d", "e", "f");

    private final List<Writer> writers = new ArrayList<>();

    private Writer join(List<String> services) {
        var writer = new Writer(services);
        // The first member id wins a tie, so a new writer must not come last.
        writers.addFirst(writer);
        return writer;
    }

    /** Returns how many services have a new owner. */
    private long rebalance() {
        var subscriptions = new HashMap<String, Subscription>();
        for (int i = 0; i < writers.size(); i++) {
            subscriptions.put("writer-" + i,
                    new Subscription(List.of("topic"), writers.get(i).assignor.subscriptionUserData(Set.of("topic"))));
        }
        var result = writers.getFirst().assignor.assign(org.apache.kafka.common.Cluster.empty(),
                new GroupSubscription(subscriptions));
        long moved = 0;
        for (int i = 0; i < writers.size(); i++) {
            var writer = writers.get(i);
            var before = writer.owned;
            writer.assignor.onAssignment(result.groupAssignment().get("writer-" + i), null);
            moved += writer.owned.stream().filter(service -> !before.contains(service)).count();
        }
        return moved;
    }

    private List<Integer> loads() {
        return writers.stream().map(writer -> writer.owned.size()).toList();
    }

    @Test
    void aWriterThatJoinsTakesItsShareAndOneThatLeavesMovesOnlyItsOwn() {
        join(SIX);
        assertThat(rebalance()).isEqualTo(6);
        join(SIX);
        assertThat(rebalance()).isEqualTo(3);
        join(SIX);
        assertThat(rebalance()).isEqualTo(2);
        assertThat(loads()).containsExactly(2, 2, 2);

        writers.removeLast();

        assertThat(rebalance()).isEqualTo(2);
        assertThat(loads()).containsExactly(3, 3);
    }

    @Test
    void theOnlyServiceMovesOnlyIfItsOwnerLosesACluster() {
        var first = join(List.of("a"));
        rebalance();
        var second = join(List.of("a"));
        assertThat(rebalance()).isZero();

        first.unreachable.add("a");
        rebalance();
        assertThat(second.owned).containsExactly("a");

        first.unreachable.clear();
        assertThat(rebalance()).isZero();
    }

    @Test
    void servicesThatNoWriterReachesStayWithTheirOwner() {
        var first = join(SIX);
        rebalance();
        first.unreachable.addAll(SIX);
        join(SIX).unreachable.addAll(SIX);

        assertThat(rebalance()).isZero();
    }

    @Test
    void twoWritersThatBothClaimAServiceEndUpWithOneOwner() {
        join(List.of("a")).owned = Set.of("a");
        join(List.of("a")).owned = Set.of("a");

        rebalance();

        assertThat(loads()).containsExactlyInAnyOrder(0, 1);
    }

    @Test
    void eachServiceHasOneOwnerThatCanWorkAndASecondRebalanceMovesNothing() {
        var random = new Random(1);
        for (int round = 0; round < 500; round++) {
            if (writers.size() > random.nextInt(1, 5)) {
                writers.remove(random.nextInt(writers.size()));
            }
            join(SIX.stream().filter(_ -> random.nextInt(5) > 0).toList());
            for (var writer : writers) {
                writer.unreachable.clear();
                SIX.stream().filter(_ -> random.nextInt(3) == 0).forEach(writer.unreachable::add);
            }

            rebalance();

            SIX.forEach(this::assertOwned);
            assertThat(rebalance()).isZero();
        }
    }

    private void assertOwned(String service) {
        var configured = writers.stream().filter(writer -> writer.services.contains(service)).toList();
        var working = configured.stream().filter(writer -> !writer.unreachable.contains(service)).toList();
        var owners = writers.stream().filter(writer -> writer.owned.contains(service)).toList();
        assertThat(owners).hasSize(configured.isEmpty() ? 0 : 1).isSubsetOf(working.isEmpty() ? configured : working);
        working.forEach(other -> assertThat(owners.getFirst().owned.size() - other.owned.size()).isLessThan(2));
    }
}
