package org.bolabaden.outrider.features.alerts.messages;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Ntfy;
import org.bolabaden.outrider.support.events.Event;

/**
 * Formats a message for ntfy. It is published as JSON, which allows UTF-8 everywhere, unlike headers. ntfy turns a
 * message of more than 4,096 bytes into an attachment.
 */
public final class NtfyBody {
    private static final int MAX_BYTES = 4_096;
    private static final int MAX_TITLE = 250;
    private static final int USUAL = 3;
    private static final int HIGH = 4;
    private static final int HIGHEST = 5;

    private NtfyBody() {}

    /**
     * Returns the request body for ntfy.
     *
     * @param topic the topic's name
     */
    public static String of(NotificationMessage message, Ntfy ntfy, String topic) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("topic", topic)
                .put("title", NotificationTextFormatter.shortened(NotificationTextFormatter.title(message), MAX_TITLE))
                .put("message", text(message))
                .put("priority", priority(message, ntfy));
        ArrayNode tags = body.putArray("tags");
        tags.add(tag(message.level()));
        ntfy.tags().forEach(tags::add);
        return body.toString();
    }

    private static int priority(NotificationMessage message, Ntfy ntfy) {
        return switch (message.level()) {
            case INFO -> USUAL;
            case WARN -> ntfy.priority().orElse(HIGH);
            case ERROR -> ntfy.priority().orElse(HIGHEST);
        };
    }

    private static String tag(Event.Level level) {
        return switch (level) {
            case INFO -> "white_check_mark";
            case WARN -> "warning";
            case ERROR -> "rotating_light";
        };
    }

    /** Shortens the text until it fits ntfy's limit, which counts bytes; a character takes up to four. */
    private static String text(NotificationMessage message) {

        int max = MAX_BYTES;
        String text = NotificationTextFormatter.body(message, max);
        while (text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            max = max * 9 / 10;
            text = NotificationTextFormatter.body(message, max);
        }
        return text;
    }
}
