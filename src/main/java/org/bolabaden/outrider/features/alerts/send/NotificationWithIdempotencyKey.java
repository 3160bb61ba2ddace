package org.bolabaden.outrider.features.alerts.send;

import java.util.UUID;
import org.bolabaden.outrider.features.alerts.messages.NotificationMessage;

/**
 * A message with the id by which Matrix recognises a retry. An attempt that timed out may have arrived, and the
 * homeserver drops a request whose id it has seen, whatever its text. So a retry keeps the id only while the message's
 * content is unchanged.
 */
record NotificationWithIdempotencyKey(NotificationMessage message, UUID id) {
    static NotificationWithIdempotencyKey first(NotificationMessage message) {
        return new NotificationWithIdempotencyKey(message, UUID.randomUUID());
    }

    /**
     * Returns the delivery that retries a failed notification with its updated message. It keeps the id only if the
     * content is unchanged.
     */
    NotificationWithIdempotencyKey retry(NotificationMessage now) {
        return now.lines().equals(message.lines()) && now.missed() == message.missed()
                ? new NotificationWithIdempotencyKey(now, id)
                : first(now);
    }
}
