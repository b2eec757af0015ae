package io.evenkeel.testkit.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.cloudwatch.model.CloudWatchException;
import software.amazon.awssdk.services.cloudwatch.model.Dimension;
import software.amazon.awssdk.services.cloudwatch.model.MetricAlarm;
import software.amazon.awssdk.services.cloudwatch.model.MetricDataQuery;
import software.amazon.awssdk.services.cloudwatch.model.MetricDataResult;
import software.amazon.awssdk.services.cloudwatch.model.MetricDatum;
import software.amazon.awssdk.services.cloudwatch.model.ScanBy;
import software.amazon.awssdk.services.cloudwatch.model.Tag;

class CloudWatchTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Dimension SEARCH = Dimension.builder().name("Service").value("search").build();

    private final AtomicReference<Instant> now = new AtomicReference<>(START);
    private final AwsEndpoint aws = AwsEndpoint.start(AwsEndpointSettings.defaults(), InstanceLauncher.NONE, now::get);
    private final CloudWatchClient client = new SdkClients(aws.uri()).cloudWatch(Region.US_WEST_2);

    @AfterEach
    void close() {
        client.close();
        aws.close();
    }

    @ParameterizedTest
    @CsvSource({"Minimum, 1", "Maximum, 2", "Average, 1.5", "Sum, 3", "SampleCount, 2"})
    void eachPeriodWithValuesIsOneDatapoint(String statistic, double expected) {
        put(10, 1);
        put(59, 2);
        put(130, 7);
        put(300, 9);

        var result = get(statistic, 60, ScanBy.TIMESTAMP_DESCENDING);

        assertThat(result.timestamps()).containsExactly(START.plusSeconds(120), START);
        assertThat(result.values()).hasSize(2).endsWith(expected);
    }

    @Test
    void aPeriodOfOneSecondKeepsValuesApart() {
        put(41, 0);
        put(40, 1);

        var result = get("Minimum", 1, ScanBy.TIMESTAMP_ASCENDING);

        assertThat(result.timestamps()).containsExactly(START.plusSeconds(40), START.plusSeconds(41));
        assertThat(result.values()).containsExactly(1.0, 0.0);
    }

    @Test
    void errorsHaveTheCodesOfAws() {
        assertThatThrownBy(() -> get("Minimum", 4, ScanBy.TIMESTAMP_ASCENDING))
                .isInstanceOfSatisfying(CloudWatchException.class,
                        e -> assertThat(e.awsErrorDetails().errorCode()).isEqualTo("InvalidParameterValue"))
                .hasMessageContaining("Period must be");
        aws.faults().throttle("PutMetricData", 1);
        assertThatThrownBy(() -> put(0, 1)).isInstanceOfSatisfying(CloudWatchException.class,
                e -> assertThat(e.isThrottlingException()).isTrue());
    }

    @ParameterizedTest
    @CsvSource({"LessThanThreshold, 0, ALARM", "LessThanThreshold, 1, OK", "LessThanOrEqualToThreshold, 1, ALARM",
            "LessThanOrEqualToThreshold, 2, OK", "GreaterThanThreshold, 2, ALARM", "GreaterThanThreshold, 1, OK",
            "GreaterThanOrEqualToThreshold, 1, ALARM", "GreaterThanOrEqualToThreshold, 0, OK"})
    void anAlarmComparesItsMetricWithTheThreshold(String comparison, double value, String state) {
        putAlarm(comparison, "missing");
        put(0, value);
        now.set(START.plusSeconds(90));
        assertThat(alarm().stateValueAsString()).isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource({"missing, INSUFFICIENT_DATA", "breaching, ALARM", "notBreaching, OK", "ignore, ALARM"})
    void anAlarmTreatsMissingDataAsConfigured(String treatment, String state) {
        putAlarm("LessThanThreshold", treatment);
        put(0, 0);
        now.set(START.plusSeconds(600));
        assertThat(alarm().stateValueAsString()).isEqualTo(state);
    }

    @Test
    void anAlarmIsDescribedTaggedAndDeleted() {
        putAlarm("LessThanThreshold", "missing");
        var alarm = alarm();
        assertThat(alarm.alarmArn()).isEqualTo("arn:aws:cloudwatch:us-west-2:123456789012:alarm:switch");
        assertThat(alarm.dimensions()).containsExactly(SEARCH);
        assertThat(alarm.alarmConfigurationUpdatedTimestamp()).isEqualTo(START);

        client.tagResource(r -> r.resourceARN(alarm.alarmArn()).tags(tag("added")));
        assertThat(client.listTagsForResource(r -> r.resourceARN(alarm.alarmArn())).tags())
                .containsExactly(tag("added"), tag("first"));
        client.untagResource(r -> r.resourceARN(alarm.alarmArn()).tagKeys("first"));
        assertThat(client.listTagsForResource(r -> r.resourceARN(alarm.alarmArn())).tags())
                .containsExactly(tag("added"));

        client.deleteAlarms(r -> r.alarmNames("switch"));
        assertThat(client.describeAlarms().metricAlarms()).isEmpty();
    }

    @Test
    void theJsonOfTheAwsCliIsUnderstoodToo() throws Exception {
        var request = HttpRequest.newBuilder(aws.uri())
                .header("Authorization", "AWS4-HMAC-SHA256 Credential=a/20260101/us-west-2/monitoring/aws4_request")
                .header("X-Amz-Target", "GraniteServiceVersion20100801.PutMetricData")
                .POST(BodyPublishers.ofString("""
                        {"Namespace": "Evenkeel", "MetricData": [{"MetricName": "UsePrimary", "Value": 0,
                         "Dimensions": [{"Name": "Service", "Value": "search"}]}]}"""));
        try (var http = HttpClient.newHttpClient()) {
            assertThat(http.send(request.build(), BodyHandlers.ofString()).body()).isEqualTo("{}");
        }
        assertThat(get("Minimum", 60, ScanBy.TIMESTAMP_ASCENDING).values()).containsExactly(0.0);
    }

    @Test
    void withoutUsEast1Route53DoesNotAnswerButAnotherRegionDoes() {
        try (var route53 = new SdkClients(aws.uri()).route53()) {
            aws.faults().makeUnreachable("us-east-1");
            assertThatThrownBy(() -> route53.createHostedZone(r -> r.name("lab")
                    .callerReference("lost")
                    .overrideConfiguration(call -> call.apiCallTimeout(Duration.ofMillis(500)))))
                    .isInstanceOf(ApiCallTimeoutException.class);
            put(0, 1);

            aws.faults().makeReachable("us-east-1");
            assertThat(route53.listHostedZones().hostedZones()).isEmpty();
        }
    }

    private void put(int second, double value) {
        client.putMetricData(r -> r.namespace("Evenkeel")
                .metricData(MetricDatum.builder()
                        .metricName("UsePrimary")
                        .dimensions(SEARCH)
                        .timestamp(START.plusSeconds(second).plusMillis(250))
                        .value(value)
                        .build()));
    }

    /** From second 30, which CloudWatch rounds down, to second 300. */
    private MetricDataResult get(String statistic, int period, ScanBy order) {
        var query = MetricDataQuery.builder()
                .id("m")
                .metricStat(stat -> stat.stat(statistic)
                        .period(period)
                        .metric(metric -> metric.namespace("Evenkeel").metricName("UsePrimary").dimensions(SEARCH)));
        return client.getMetricData(r -> r.metricDataQueries(query.build())
                .startTime(START.plusSeconds(30))
                .endTime(START.plusSeconds(300))
                .scanBy(order)).metricDataResults().getFirst();
    }

    private void putAlarm(String comparison, String missingData) {
        client.putMetricAlarm(r -> r.alarmName("switch")
                .namespace("Evenkeel")
                .metricName("UsePrimary")
                .dimensions(SEARCH)
                .statistic("Minimum")
                .period(60)
                .evaluationPeriods(1)
                .comparisonOperator(comparison)
                .threshold(1.0)
                .treatMissingData(missingData)
                .tags(tag("first")));
    }

    private MetricAlarm alarm() {
        return client.describeAlarms(r -> r.alarmNames("switch")).metricAlarms().getFirst();
    }

    private static Tag tag(String key) {
        return Tag.builder().key(key).value("x").build();
    }
}
