package io.evenkeel.channels.aws;

import io.evenkeel.channels.Channel;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.core.notification.Notification;
import java.time.Duration;
import java.util.List;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sns.SnsClient;

/** Publishes notifications on an SNS topic. */
final class SnsChannel implements Channel {

    private static final Duration CHECK_EVERY = Duration.ofMinutes(1);

    private final SnsClient sns;
    private final String topicArn;
    private final List<AutoCloseable> owned;
    private long checkedNanos = System.nanoTime() - CHECK_EVERY.toNanos() - 1;

    /** @param owned the SDK and HTTP clients, which are closed with the channel, in this order */
    SnsChannel(SnsClient sns, String topicArn, List<AutoCloseable> owned) {
        this.sns = sns;
        this.topicArn = topicArn;
        this.owned = owned;
    }

    @Override
    public Receipt send(Notification notification) {
        try {
            var published = sns.publish(SnsMessage.of(topicArn, notification));
            return hasSubscribers()
                    ? new Receipt.Accepted(String.valueOf(published.messageId()))
                    : new Receipt.Rejected("the topic has no confirmed subscriber, so nobody gets this");
        } catch (SdkException e) {
            return AwsFailures.of(e);
        }
    }

    /**
     * Returns false if the SNS topic has no confirmed subscriber. AWS accepts messages for such a topic, and drops
     * them.
     */
    private boolean hasSubscribers() {
        if (System.nanoTime() - checkedNanos > CHECK_EVERY.toNanos()) {
            try {
                if ("0".equals(sns.getTopicAttributes(request -> request.topicArn(topicArn))
                        .attributes()
                        .get("SubscriptionsConfirmed"))) {
                    return false;
                }
            } catch (SdkException _) {
                // Assume that there are subscribers, because the permission sns:GetTopicAttributes may be missing.
            }
            checkedNanos = System.nanoTime();
        }
        return true;
    }

    @Override
    public void close() {
        AwsChannels.closeAll(owned);
    }

    @Override
    public String toString() {
        return "SNS topic " + topicArn;
    }
}
