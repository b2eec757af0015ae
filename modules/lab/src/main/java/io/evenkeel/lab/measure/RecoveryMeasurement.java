package io.evenkeel.lab.measure;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import io.evenkeel.drills.load.ClientFactory;
import io.evenkeel.drills.stage.StageRunner;
import io.evenkeel.events.json.Json;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.lab.LabTimes;
import io.evenkeel.lab.PrimaryResets;
import io.evenkeel.lab.scenario.Applications;
import io.evenkeel.testkit.dns.DnsServer;
import io.evenkeel.testkit.dns.LabResolver;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.FreePorts;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures four applications at once during one fault of the primary. They share the clusters and a caching resolver.
 * Not reusable: each measurement needs a new lab.
 */
public final class RecoveryMeasurement {

    public enum Fault {
        KILL,
        /** The primary returns after {@link #moveWithin}. */
        HANG,
        /** The standby has lost half of the catalog, and then the primary is killed. */
        INCOMPLETE
    }

    /** @param dnsMovedAfter the seconds until Route 53 returned the standby, by DNS name; no entry if it never did */
    public record Result(Fault fault, LabTimes times, Map<String, Double> dnsMovedAfter,
            List<MeasuredApplication.Figures> applications) {}

    private static final Duration WITHIN = Duration.ofMinutes(5);
    /** The first calls are slow, and so is the first replication. That would exaggerate the loss of writes. */
    private static final Duration WARM_UP = Duration.ofSeconds(15);
    private static final Duration STEADY = Duration.ofSeconds(5);
    private static final String OWN_INDEX = LabPlan.REPLICATED_INDEX;
    private static final List<String> INDICES = List.of(OWN_INDEX, Indices.COMPARED_DRILL_INDEX);

    private final Lab lab;
    private final LabTimes times;
    private final Path haproxyConfig;
    private final StageRunner stages;
    private final Map<String, Double> dnsMovedAfter = new TreeMap<>();

    public RecoveryMeasurement(Lab lab, LabTimes times, Path haproxyConfig, Consumer<String> progress) {
        this.lab = lab;
        this.times = times;
        this.haproxyConfig = haproxyConfig;
        stages = new StageRunner(progress, Duration.ofMillis(200), () -> {});
    }

    /** @throws IOException if the lab cannot reset connections */
    public Result measure(Fault fault) throws IOException, InterruptedException {
        fillCatalog();
        try (var cache = DnsServer.start(new ResolverCache(lab.aws().publishedZones(), times.ttl()), 0)) {
            String resolver = "127.0.0.1:" + cache.address().getPort();
            var access = Applications.access(lab.addresses(), resolver);
            var service = lab.addresses().serviceUrl();
            var unprotected = URI.create("http://" + LabPlan.PLAIN_NAME + ":" + lab.httpPort());
            try (var alone = new MeasuredApplication("route53", LabPlan.PLAIN_NAME, Indices.COMPARED_DRILL_INDEX,
                    new ClientFactory(unprotected, access)::plain);
                    var plain = application("unchanged", new ClientFactory(service, access)::plain);
                    var proxied = application("haproxy", new ClientFactory(startHaproxy(resolver), access)::plain);
                    var own = application("evenkeel",
                            () -> new ClientFactory(service, access).evenkeel(new SimpleMeterRegistry()))) {
                return measure(fault, List.of(alone, plain, proxied, own), resolver);
            }
        }
    }

    private static MeasuredApplication application(String name, Supplier<ElasticsearchClient> clients) {
        return new MeasuredApplication(name, LabPlan.DNS_NAME, OWN_INDEX, clients);
    }

    private Result measure(Fault fault, List<MeasuredApplication> all, String resolver)
            throws IOException, InterruptedException {
        Instant faultAt;
        try (var _ = new PrimaryResets(lab, resolver, times.ttl())) {
            prepare(fault, all);
            faultAt = Instant.now();
            stages.restartClock();
            play(fault, all, faultAt);
        }
        var end = Instant.now();
        all.forEach(MeasuredApplication::stop);
        if (fault == Fault.HANG) {
            stages.await("Route 53 alone has moved back", () -> !isOnStandby(LabPlan.PLAIN_NAME), WITHIN);
        }
        return new Result(fault, times, dnsMovedAfter,
                all.stream().map(each -> each.figures(faultAt, end, active(each.dnsName()))).toList());
    }

    private void prepare(Fault fault, List<MeasuredApplication> all) throws InterruptedException {
        stages.await("all applications are served", () -> areServed(all), WITHIN);
        Thread.sleep(WARM_UP);
        stages.await("Evenkeel could fail over", this::canFailOver, WITHIN);
        if (fault == Fault.INCOMPLETE) {
            INDICES.forEach(index -> bulk(lab.standby().url(), index, "{\"delete\": {\"_id\": \"%d\"}}\n",
                    MeasuredApplication.CATALOG / 2));
            stages.await("Evenkeel has found that the standby lacks data", () -> !canFailOver(), WITHIN);
        }
        // The command has taken the CPU from replication.
        Thread.sleep(STEADY);
        stages.require("the primary serves all applications",
                () -> areServed(all) && all.stream().noneMatch(each -> isOnStandby(each.dnsName())));
    }

    private void play(Fault fault, List<MeasuredApplication> all, Instant faultAt) throws InterruptedException {
        lab.primaryNodes().forEach(fault == Fault.HANG ? ElasticsearchNode::pause : ElasticsearchNode::kill9);
        stages.reach(fault == Fault.HANG ? "the primary hangs" : "kill -9 the primary", "");
        var movedBy = faultAt.plus(moveWithin());
        stages.await("traffic has moved, or the wait has timed out", () -> {
            noteMoves(faultAt);
            return Instant.now().isAfter(movedBy) || (dnsMovedAfter.size() == 2 && areServed(all));
        }, WITHIN);
        if (fault == Fault.HANG) {
            lab.primaryNodes().forEach(ElasticsearchNode::resume);
            stages.reach("the primary returns", "");
            // A client that has stayed on the primary now writes there.
            Thread.sleep(STEADY);
        }
        Thread.sleep(STEADY);
    }

    /** The time for {@code failOverAfter} and the TTL, and 20 s more. */
    private Duration moveWithin() {
        return Duration.ofSeconds(times == LabTimes.FAST ? 45 : 170);
    }

    private void noteMoves(Instant faultAt) {
        Stream.of(LabPlan.DNS_NAME, LabPlan.PLAIN_NAME)
                .filter(this::isOnStandby)
                .forEach(name -> dnsMovedAfter.putIfAbsent(name,
                        Duration.between(faultAt, Instant.now()).toMillis() / 1000.0));
    }

    private static boolean areServed(List<MeasuredApplication> all) {
        return all.stream().allMatch(MeasuredApplication::isServed);
    }

    private boolean canFailOver() {
        return lab.command(List.of("status", "--failover")).exitCode() == 0;
    }

    private boolean isOnStandby(String dnsName) {
        return new LabResolver(lab.dns().address()).resolve(dnsName)
                .stream()
                .anyMatch(address -> address.getHostAddress().equals(lab.standby().spec().host()));
    }

    private Optional<URI> active(String dnsName) {
        return isOnStandby(dnsName)
                ? Optional.of(lab.standby().url())
                : lab.primaryNodes().stream().filter(ElasticsearchNode::isAlive).map(ElasticsearchNode::url).findAny();
    }

    private void fillCatalog() throws InterruptedException {
        INDICES.forEach(index -> bulk(lab.primaryUrl(), index, "{\"index\": {\"_id\": \"%d\"}}\n{\"catalog\": true}\n",
                MeasuredApplication.CATALOG));
        stages.await("the standby has the catalog",
                () -> INDICES.stream()
                        .map(index -> Indices.send(lab.standby().url(), "GET", "/" + index + "/_count", "").body())
                        .allMatch(body -> Json.tree(body).path("count").asInt() == MeasuredApplication.CATALOG),
                WITHIN);
    }

    /** @param operation with a placeholder for the id */
    private static void bulk(URI cluster, String index, String operation, int count) {
        Indices.call(cluster, "POST", "/" + index + "/_bulk?refresh=true",
                IntStream.range(0, count).mapToObj(operation::formatted).collect(Collectors.joining()));
    }

    private URI startHaproxy(String resolver) {
        var proxy = URI.create("http://127.0.0.1:" + FreePorts.find());
        var environment = new HashMap<>(lab.addresses().environment());
        environment.putAll(Map.of("SEARCH_LISTEN", proxy.getAuthority(), "EVENKEEL_DNS", resolver));
        lab.startProgram("haproxy", List.of("sh", "-c", "PATH=$PATH:/usr/sbin; exec haproxy -f \"$0\"",
                haproxyConfig.toAbsolutePath().toString()), environment);
        return proxy;
    }
}
