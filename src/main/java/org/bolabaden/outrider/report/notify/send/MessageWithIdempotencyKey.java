package org.bolabaden.outrider.report.notify.send;

import java.util.UUID;
import org.bolabaden.outrider.report.notify.Message;

/**
 * A message with the id by which Matrix recognises a retry. An attempt that timed out may have arrived, and the
 * homeserver drops a request whose id it has seen, whatever its text. So a retry keeps the id only while the message's
 * content is unchanged.
 */
record MessageWithIdempotencyKey(Message message, UUID id) {
    static MessageWithIdempotencyKey first(Message message) {
        return new MessageWithIdempotencyKey(message, UUID.randomUUID());
    }

    /**
     * Returns the delivery that retries a failed notification with its updated message. It keeps the id only if the
     * content is unchanged.
     */
    MessageWithIdempotencyKey retry(Message now) {
        return now.items().equals(message.items()) && now.missed() == message.missed()
                ? new MessageWithIdempotencyKey(now, id)
                : first(now);
    }
}
