package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A search on a healthy, real cluster, through each of our clients and through the official one, in turns. */
@Tag("long")
@Tag("fallback")
final class LatencyClientIT {
    /** As many rounds before these only warm up. */
    private static final int ROUNDS = 3000;
    /** Python sends 36,000 searches, one after the other. */
    private static final Duration PYTHON_LIMIT = Duration.ofMinutes(10);

    /** Medians in nanoseconds. */
    private record Latency(String client, long official, long ours) {
        double ratio() {
            return (double) ours / official;
        }

        /**
         * The goal of the libraries is 1.1. HAProxy adds a hop, and was measured at 1.3. Both limits leave room for the
         * noise of a shared machine.
         */
        double limit() {
            return client.equals("HAProxy") ? 1.6 : 1.25;
        }
    }

    @Test
    void ourClientsAreAboutAsFastAsTheOfficialOnes() throws Exception {
        var latencies = new ArrayList<Latency>();
        try (var clusters = new TwoClusters()) {
            String proxy = clusters.startHaproxy(TwoClusters.BOTH_HOSTS);
            latencies.add(measureJava(clusters));
            clusters.run(PYTHON_LIMIT,
                    Map.of("SEARCH_URL", clusters.url, "PROXY_URL", proxy, "ROUNDS", String.valueOf(ROUNDS)),
                    TwoClusters.python(9), "modules/client/src/test/resources/latency.py")
                    .lines()
                    .map(line -> line.split(";"))
                    .filter(fields -> fields.length == 3)
                    .forEach(fields -> latencies
                            .add(new Latency(fields[0], Long.parseLong(fields[1]), Long.parseLong(fields[2]))));
        }

        latencies.forEach(latency -> System.out.printf("%-14s official %.2f ms, ours %.2f ms: %.2f times%n",
                latency.client(), latency.official() / 1e6, latency.ours() / 1e6, latency.ratio()));
        assertThat(latencies).hasSize(4).allMatch(latency -> latency.ratio() < latency.limit());
    }

    private static Latency measureJava(TwoClusters clusters) throws IOException {
        String primary = clusters.primary.url().toString();
        try (var official = ElasticsearchClient.of(client -> client.host(primary));
                var ours = FailoverClient.builder(clusters.url)
                        .clusters("shop", Cluster.of("primary", primary),
                                Cluster.of("standby", clusters.standby.url().toString()))
                        .resolver(NameResolver.server(clusters.dns.address()))
                        .build()) {
            var officialTimes = new ArrayList<Long>();
            var ourTimes = new ArrayList<Long>();
            for (int round = 0; round < 2 * ROUNDS; round++) {
                officialTimes.add(timeSearch(official));
                ourTimes.add(timeSearch(ours));
            }
            return new Latency("Java", median(officialTimes), median(ourTimes));
        }
    }

    private static long timeSearch(ElasticsearchClient client) throws IOException {
        long start = System.nanoTime();
        client.search(search -> search.index("products").size(5), Object.class);
        return System.nanoTime() - start;
    }

    private static long median(List<Long> times) {
        return times.stream().skip(ROUNDS).sorted().toList().get(ROUNDS / 2);
    }
}
