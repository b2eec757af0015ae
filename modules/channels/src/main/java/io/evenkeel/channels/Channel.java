package io.evenkeel.channels;

import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.core.notification.Notification;

/**
 * An adapter that sends notifications to one receiver, such as PagerDuty or Slack. It makes single attempts, and leaves
 * ordering, retries and backups to the {@code delivery} package. Only one thread uses an instance at a time.
 */
public interface Channel extends AutoCloseable {

    /**
     * Makes one attempt, blocking for at most the call timeout. Failures are returned, not thrown, and receipts contain
     * no secrets.
     */
    Receipt send(Notification notification);

    @Override
    default void close() {}

}
