package io.evenkeel.channels.aws;

import io.evenkeel.channels.Channel;
import io.evenkeel.channels.content.NotificationJson;
import io.evenkeel.channels.content.TextLimits;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.core.notification.Notification;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.eventbridge.EventBridgeClient;
import software.amazon.awssdk.services.eventbridge.model.PutEventsRequestEntry;
import software.amazon.awssdk.services.eventbridge.model.PutEventsResultEntry;
import software.amazon.awssdk.services.eventbridge.model.ResourceNotFoundException;

/** Puts notifications on an EventBridge bus (API reference of PutEvents). */
final class EventBridgeChannel implements Channel {

    static final String SOURCE = "evenkeel";
    static final String DETAIL_TYPE = "Evenkeel Notification";
    private static final Logger LOG = LoggerFactory.getLogger(EventBridgeChannel.class);

    /**
     * The size limit for the JSON of a notification. A PutEvents entry may have 256 KiB, and its other fields are
     * small.
     */
    static final int MAX_DETAIL_BYTES = 240 * 1024;

    private static final int MAX_RESOURCE = 255;

    private final EventBridgeClient eventBridge;
    private final String bus;
    private final List<AutoCloseable> owned;
    private boolean mayDescribe = true;

    /** @param owned the SDK and HTTP clients, which are closed with the channel, in this order */
    EventBridgeChannel(EventBridgeClient eventBridge, String bus, List<AutoCloseable> owned) {
        this.eventBridge = eventBridge;
        this.bus = bus;
        this.owned = owned;
    }

    @Override
    public Receipt send(Notification notification) {
        try {
            requireBus();
            var response = eventBridge.putEvents(request -> request.entries(entry(notification)));
            return response.entries().isEmpty()
                    ? new Receipt.RetryLater("PutEvents returned no entries", Optional.empty())
                    : receipt(response.entries().getFirst());
        } catch (ResourceNotFoundException _) {
            return new Receipt.Rejected("there is no EventBridge bus '" + bus + "'");
        } catch (SdkException e) {
            return AwsFailures.of(e);
        }
    }

    /**
     * Throws if the event bus does not exist. PutEvents would report success for a missing bus and drop the events
     * (aws-cli#9186). A bus can be deleted at any time, so each notification needs this check.
     */
    private void requireBus() {
        if (mayDescribe) {
            try {
                eventBridge.describeEventBus(request -> request.name(bus));
            } catch (ResourceNotFoundException missing) {
                throw missing;
            } catch (SdkException e) {
                LOG.atWarn()
                        .addKeyValue("bus", bus)
                        .addKeyValue("error", AwsFailures.detail(String.valueOf(e.getMessage())))
                        .log("failed to check that the event bus exists");
                mayDescribe = !(e instanceof AwsServiceException response
                        && AwsFailures.code(response).startsWith("AccessDenied"));
            }
        }
    }

    private PutEventsRequestEntry entry(Notification notification) {
        return PutEventsRequestEntry.builder()
                .eventBusName(bus)
                .source(SOURCE)
                .detailType(DETAIL_TYPE)
                .time(notification.at())
                .detail(NotificationJson.text(NotificationJson.fitting(notification, MAX_DETAIL_BYTES)))
                .resources(notification.alerts()
                        .stream()
                        .map(Alert::subject)
                        .distinct()
                        .map(subject -> TextLimits.cut(TextLimits.oneLine(subject), MAX_RESOURCE))
                        .toList())
                .build();
    }

    /**
     * Converts the result of one entry to a receipt. PutEvents returns 200 even if it rejects the entry, so the entry's
     * error code decides.
     */
    private static Receipt receipt(PutEventsResultEntry entry) {
        String code = entry.errorCode();
        if (code == null || code.isEmpty()) {
            return new Receipt.Accepted(String.valueOf(entry.eventId()));
        }
        String detail = AwsFailures.detail(code + ": " + entry.errorMessage());
        return AwsFailures.isTemporary(code)
                ? new Receipt.RetryLater(detail, Optional.empty())
                : new Receipt.Rejected(detail);
    }

    @Override
    public void close() {
        AwsChannels.closeAll(owned);
    }

    @Override
    public String toString() {
        return "EventBridge bus " + bus;
    }
}
