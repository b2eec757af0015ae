package io.evenkeel.lab.bench.kafka;

import io.evenkeel.lab.bench.Fleet;
import java.util.concurrent.locks.LockSupport;

/** Sends the targets of a fleet, and healthy results of them. */
final class Load {

    private static final long SLICE_NANOS = 5_000_000;
    /** Nodes a second during the start. A broker on two shared cores can't handle more. */
    private static final int COMING_UP_PER_SECOND = 40_000;

    private Load() {}

    static void expect(Fleet fleet, Traffic traffic) {
        var pace = new RateLimit(COMING_UP_PER_SECOND);
        for (int cluster = 0; cluster < fleet.clusters(); cluster++) {
            pace.await((long) cluster * fleet.nodes());
            traffic.sendInBulk(KafkaWorld.TOPICS.targets(), Fleet.expected(cluster));
            for (int node = 0; node < fleet.nodes(); node++) {
                traffic.sendInBulk(KafkaWorld.TOPICS.targets(), Fleet.target(cluster, node));
            }
        }
        traffic.flush();
    }

    /** One result of every vantage on every target. */
    static void report(Fleet fleet, Traffic traffic, long counter) {
        var pace = new RateLimit(COMING_UP_PER_SECOND);
        for (long i = 0; i < (long) fleet.targets() * Fleet.vantages(); i++) {
            pace.await(i);
            send(fleet, traffic, i, counter);
        }
        traffic.flush();
    }

    private static void send(Fleet fleet, Traffic traffic, long i, long counter) {
        int target = (int) (i / Fleet.vantages() % fleet.targets());
        traffic.sendInBulk(KafkaWorld.TOPICS.probeResults(), Fleet.healthy(target % fleet.clusters(),
                target / fleet.clusters(), (int) (i % Fleet.vantages()), counter));
    }

    private record RateLimit(int perSecond, long begin) {
        private RateLimit(int perSecond) {
            this(perSecond, System.nanoTime());
        }

        private void await(long sent) {
            long early = begin + sent * 1_000_000_000 / perSecond - System.nanoTime();
            if (early > SLICE_NANOS) {
                LockSupport.parkNanos(early);
            }
        }
    }
}
