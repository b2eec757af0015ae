package io.evenkeel.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.evenkeel.testkit.aws.AwsEndpoint;
import io.evenkeel.testkit.aws.AwsEndpointSettings;
import io.evenkeel.testkit.aws.FailoverRouting;
import io.evenkeel.testkit.aws.InstanceLauncher;
import io.evenkeel.testkit.aws.MetricDelays;
import io.evenkeel.testkit.aws.ResourceRecordSet;
import io.evenkeel.testkit.aws.SdkClients;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.HealthCheckType;
import software.amazon.awssdk.services.route53.model.InsufficientDataHealthStatus;

/** The health checks of the strategy cloudwatch-alarm, through the real SDK and with a clock that the test moves. */
class AlarmSwitchTest {

    private static final Duration PERIOD = Duration.ofMinutes(1);
    private static final MetricDelays DELAYS = new MetricDelays(Duration.ofSeconds(20), Duration.ofMinutes(3));

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-01-01T00:00:00Z"));
    private final AwsEndpoint aws = AwsEndpoint.start(AwsEndpointSettings.defaults()
            .withMetricDelays(DELAYS)
            .withHealthCheckSpeedup(1000)
            .withRoute53RequestsPerSecond(1000), InstanceLauncher.NONE, now::get);
    private final CloudWatchClient cloudWatch = new SdkClients(aws.uri()).cloudWatch(Region.US_WEST_2);
    private final Route53Client route53 = new SdkClients(aws.uri()).route53();
    private final Map<String, String> bodies = new ConcurrentHashMap<>();
    private final HttpServer balancers;
    private final AlarmSwitch checks;
    private final Map<String, String> ids = new ConcurrentHashMap<>();

    AlarmSwitchTest() throws IOException {
        balancers = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        balancers.createContext("/", exchange -> {
            try (exchange) {
                var body = bodies.getOrDefault(exchange.getRequestURI().getPath(), "OK").getBytes(UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        balancers.start();
        var base = URI.create("http://127.0.0.1:" + balancers.getAddress().getPort());
        checks = AlarmSwitch.create(cloudWatch, route53, PERIOD, base.resolve("/primary"), base.resolve("/standby"));
        route53.listHealthChecks()
                .healthChecks()
                .forEach(check -> ids.put(check.callerReference().replace("evenkeel-shop-", ""), check.id()));
    }

    @AfterEach
    void close() {
        cloudWatch.close();
        route53.close();
        aws.close();
        balancers.stop(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # value | silent | last | fresh | primary up, standby up | only primary up | only standby up | neither
            1       | false  | true  | true  | primary | primary | primary | primary
            0       | false  | false | false | standby | standby | standby | standby
            0       | true   | false | false | standby | standby | standby | standby
            1       | true   | true  | false | primary | primary | standby | primary
                    | true   | true  | false | primary | primary | standby | primary
            """)
    void theMetricDecidesAndInItsSilenceTheEndpoints(Double value, boolean silent, boolean last, boolean fresh,
            String both, String onlyPrimary, String onlyStandby, String neither) {
        if (value != null) {
            AlarmSwitch.publish(cloudWatch, value);
        }
        pass(silent ? Duration.ofHours(1) : PERIOD.plus(DELAYS.value()));

        assertThat(List.of(healthy("last"), healthy("fresh"), healthy("moved"))).containsExactly(last, fresh, !last);
        assertThat(answerWith(true, true)).isEqualTo(both);
        assertThat(answerWith(true, false)).isEqualTo(onlyPrimary);
        assertThat(answerWith(false, false)).isEqualTo(neither);
        assertThat(answerWith(false, true)).isEqualTo(onlyStandby);
    }

    @Test
    void aZeroWinsItsPeriodAndCountsAfterTheDelay() {
        List.of(1, 0, 1).forEach(value -> AlarmSwitch.publish(cloudWatch, value));
        pass(PERIOD.plus(DELAYS.value()).minusSeconds(1));
        assertThat(answer()).isEqualTo("primary");
        pass(Duration.ofSeconds(1));
        assertThat(answer()).isEqualTo("standby");

        AlarmSwitch.publish(cloudWatch, 1);
        pass(PERIOD);
        assertThat(answer()).isEqualTo("primary");
    }

    @Test
    void silenceCountsAfterAnEmptyPeriodAndBothDelays() {
        AlarmSwitch.publish(cloudWatch, 1);
        pass(PERIOD.multipliedBy(2).plus(DELAYS.value()).plus(DELAYS.silence()).minusSeconds(1));
        assertThat(answerWith(false, true)).isEqualTo("primary");
        pass(Duration.ofSeconds(1));
        assertThat(answer()).isEqualTo("standby");
    }

    @Test
    void aMetricOfAnotherRegionMovesNothing() {
        try (var east = new SdkClients(aws.uri()).cloudWatch(Region.US_EAST_1)) {
            AlarmSwitch.publish(east, 0);
        }
        pass(PERIOD.multipliedBy(2));
        assertThat(answer()).isEqualTo("primary");
    }

    @Test
    void aNewCheckHasNoLastKnownStatus() {
        AlarmSwitch.publish(cloudWatch, 0);
        pass(Duration.ofHours(1));
        var config = route53.getHealthCheck(r -> r.healthCheckId(ids.get("last"))).healthCheck().healthCheckConfig();
        var twin = route53.createHealthCheck(r -> r.callerReference("twin").healthCheckConfig(config)).healthCheck();

        assertThat(healthy("last")).isFalse();
        assertThat(aws.publishedZones().healthy(twin.id())).isTrue();
    }

    @Test
    void aCheckCanBeHealthyWithoutData() {
        route53.updateHealthCheck(r -> r.healthCheckId(ids.get("last"))
                .insufficientDataHealthStatus(InsufficientDataHealthStatus.HEALTHY));
        AlarmSwitch.publish(cloudWatch, 0);
        pass(PERIOD.multipliedBy(2));
        assertThat(healthy("last")).isFalse();
        pass(Duration.ofHours(1));
        assertThat(healthy("last")).isTrue();
    }

    @Test
    void aMissingAlarmAndNestedChecksAreRefused() {
        assertThatThrownBy(() -> route53.createHealthCheck(r -> r.callerReference("a")
                .healthCheckConfig(check -> check.type(HealthCheckType.CLOUDWATCH_METRIC)
                        .alarmIdentifier(alarm -> alarm.region("us-east-1").name("evenkeel-shop")))))
                .hasMessageContaining("no alarm evenkeel-shop in us-east-1");
        assertThatThrownBy(() -> route53.createHealthCheck(r -> r.callerReference("b")
                .healthCheckConfig(
                        check -> check.type(HealthCheckType.CALCULATED).childHealthChecks(checks.primaryCheck()))))
                .hasMessageContaining("cannot be nested");
    }

    private void pass(Duration time) {
        now.updateAndGet(before -> before.plus(time));
    }

    private boolean healthy(String check) {
        return aws.publishedZones().healthy(Optional.ofNullable(ids.get(check)).orElseThrow());
    }

    /** A side that is down answers with status 200, so that only the search string can find it out. */
    private String answerWith(boolean primaryUp, boolean standbyUp) {
        bodies.putAll(Map.of("/primary", primaryUp ? "OK" : "red", "/standby", standbyUp ? "OK" : "red"));
        await().until(() -> healthy("primary-endpoint") == primaryUp && healthy("standby-endpoint") == standbyUp);
        return answer();
    }

    private String answer() {
        var records = List.of(side("primary", ResourceRecordSet.Role.PRIMARY, checks.primaryCheck()),
                side("standby", ResourceRecordSet.Role.SECONDARY, checks.standbyCheck()));
        return FailoverRouting.choose(records, aws.publishedZones()::healthy).orElseThrow().values().getFirst();
    }

    private static ResourceRecordSet side(String name, ResourceRecordSet.Role role, String check) {
        return new ResourceRecordSet("search.lab.", "CNAME", Optional.of(name), Optional.of(role), 5, List.of(name),
                Optional.of(check));
    }
}
