package io.evenkeel.channels.aws;

import io.evenkeel.channels.Channel;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.core.notification.Notification;
import java.util.List;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.cloudwatch.model.Dimension;
import software.amazon.awssdk.services.cloudwatch.model.MetricDatum;
import software.amazon.awssdk.services.cloudwatch.model.StandardUnit;

/**
 * Writes a metric value to CloudWatch for each heartbeat (API reference of PutMetricData). An alarm that treats missing
 * data as breaching makes it a dead-man's switch.
 */
final class CloudWatchChannel implements Channel {

    static final String DIMENSION = "Deployment";

    private final CloudWatchClient cloudWatch;
    private final AwsChannels.Metric metric;
    private final List<AutoCloseable> owned;

    /** @param owned the SDK and HTTP clients, which are closed with the channel, in this order */
    CloudWatchChannel(CloudWatchClient cloudWatch, AwsChannels.Metric metric, List<AutoCloseable> owned) {
        this.cloudWatch = cloudWatch;
        this.metric = metric;
        this.owned = owned;
    }

    @Override
    public Receipt send(Notification notification) {
        if (notification.kind() != Notification.Kind.HEARTBEAT) {
            return Receipt.Rejected.noHeartbeat(notification.kind());
        }
        try {
            var response = cloudWatch
                    .putMetricData(request -> request.namespace(metric.namespace()).metricData(datum(notification)));
            return new Receipt.Accepted(String.valueOf(response.responseMetadata().requestId()));
        } catch (SdkException e) {
            return AwsFailures.of(e);
        }
    }

    private MetricDatum datum(Notification notification) {
        return MetricDatum.builder()
                .metricName(metric.name())
                .value(1.0)
                .unit(StandardUnit.COUNT)
                .timestamp(notification.at())
                .dimensions(Dimension.builder().name(DIMENSION).value(metric.deployment()).build())
                .build();
    }

    @Override
    public void close() {
        AwsChannels.closeAll(owned);
    }

    @Override
    public String toString() {
        return "CloudWatch metric " + metric.namespace() + " " + metric.name() + " of " + metric.deployment();
    }
}
