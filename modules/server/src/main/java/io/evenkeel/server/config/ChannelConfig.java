package io.evenkeel.server.config;

import io.evenkeel.channels.Secret;
import io.evenkeel.channels.aws.AwsChannels;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/** The type and address of a channel. Secrets are read at each use and never kept here. */
public sealed interface ChannelConfig {

    /** The type as the file has it. */
    default String type() {
        return switch (this) {
            case PagerDuty _ -> "pagerduty";
            case Slack _ -> "slack";
            case Webhook _ -> "webhook";
            case Sns _ -> "sns";
            case EventBridge _ -> "eventbridge";
            case DeadManSwitch _ -> "heartbeat";
            case CloudWatch _ -> "cloudwatch";
        };
    }

    /** Whether it takes heartbeats only. Such a channel can be in no route, and can replace no other. */
    default boolean takesHeartbeatsOnly() {
        return switch (this) {
            case DeadManSwitch _,
                    CloudWatch _ -> true;
            case PagerDuty _,
                    Slack _,
                    Webhook _,
                    Sns _,
                    EventBridge _ -> false;
        };
    }

    /**
     * @param url of the Events API v2, without the path; the European region has another one
     * @param routingKey of an integration of a service
     */
    record PagerDuty(URI url, Secret routingKey) implements ChannelConfig {}

    /** @param url of an incoming webhook; a secret, since anyone who knows it can post */
    record Slack(Secret url) implements ChannelConfig {}

    /**
     * @param url may contain a token
     * @param secret signs each request
     */
    record Webhook(Secret url, Secret secret) implements ChannelConfig {}

    /** @param role ARN of the IAM role to assume; null for the credentials of the process */
    record Sns(String topicArn, @Nullable String role) implements ChannelConfig {}

    /**
     * @param bus name or ARN
     * @param role ARN of the IAM role to assume; null for the credentials of the process
     */
    record EventBridge(String bus, @Nullable String role) implements ChannelConfig {}

    /** @param url is requested for each heartbeat */
    record DeadManSwitch(Secret url) implements ChannelConfig {}

    /**
     * Writes a metric for each heartbeat, for a CloudWatch alarm on missing data.
     *
     * @param region null for that of the process
     */
    record CloudWatch(AwsChannels.Metric metric, @Nullable String region) implements ChannelConfig {}
}
