package io.evenkeel.channels.aws;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.evenkeel.channels.content.Content;
import io.evenkeel.channels.content.LabelSummary;
import io.evenkeel.channels.content.PlainText;
import io.evenkeel.channels.content.ShortIds;
import io.evenkeel.channels.content.TextLimits;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.alert.Titles;
import io.evenkeel.core.notification.Notification;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;
import software.amazon.awssdk.services.sns.model.PublishRequest;

/** Formats a notification for SNS. See the API reference of Publish, and the page "Amazon SNS message attributes". */
final class SnsMessage {

    /** The maximum length of an SNS subject, which may contain only printable ASCII. */
    static final int MAX_SUBJECT = 100;
    /**
     * The size limit for the message body. SNS allows 256 KiB including the message attributes, which have a few KiB.
     */
    static final int MAX_MESSAGE_BYTES = 240 * 1024;

    private static final int MAX_ATTRIBUTE = 255;
    private static final ObjectMapper JSON = new ObjectMapper();

    private SnsMessage() {}

    static PublishRequest of(String topicArn, Notification notification) {
        var content = Content.of(notification);
        var request = PublishRequest.builder()
                .topicArn(topicArn)
                .subject(subject(content.headline(), notification.title()))
                .message(TextLimits.fitting(PlainText.of(content), MAX_MESSAGE_BYTES))
                .messageAttributes(attributes(notification));
        if (topicArn.endsWith(".fifo")) {
            // SNS keeps the notifications of an incident in order, and drops a redelivery within 5 minutes.
            request.messageGroupId(ShortIds.of(notification.incident()))
                    .messageDeduplicationId(ShortIds.of(notification.id()));
        }
        return request.build();
    }

    private static Map<String, MessageAttributeValue> attributes(Notification notification) {
        var attributes = new LinkedHashMap<String, MessageAttributeValue>();
        attributes.put("kind", text(notification.kind().name()));
        attributes.put("severity", text(notification.severity().label()));
        attributes.put("incident", text(notification.incident()));
        attributes.put("id", text(notification.id()));
        attributes.put("cluster", values(LabelSummary.of(notification, Labels.CLUSTER)));
        attributes.put("name", values(LabelSummary.of(notification, Labels.NAME)));
        return attributes;
    }

    /** Returns a string attribute. An empty value becomes a dash, because SNS rejects empty attributes. */
    private static MessageAttributeValue text(String value) {
        String line = TextLimits.cut(TextLimits.oneLine(value), MAX_ATTRIBUTE);
        return MessageAttributeValue.builder().dataType("String").stringValue(line.isEmpty() ? "-" : line).build();
    }

    /**
     * Returns an attribute with all values of a label. Several values become an array, because an SNS filter policy
     * matches any element of an array.
     */
    private static MessageAttributeValue values(List<String> values) {
        if (values.size() < 2) {
            return text(values.isEmpty() ? "" : values.getFirst());
        }
        ArrayNode array = JSON.createArrayNode();
        values.forEach(value -> array.add(TextLimits.cut(value, MAX_ATTRIBUTE)));
        return MessageAttributeValue.builder().dataType("String.Array").stringValue(array.toString()).build();
    }

    /** Returns the headline. If it is too long, it loses first what follows the title, and then parts of long names. */
    private static String subject(String headline, String title) {
        int start = headline.indexOf(title);
        String kept = headline.length() > MAX_SUBJECT && start >= 0
                ? headline.substring(0, start + title.length())
                : headline;
        return Titles.fit(TextLimits.ascii(kept), MAX_SUBJECT);
    }
}
