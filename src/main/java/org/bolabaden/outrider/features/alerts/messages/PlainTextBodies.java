package org.bolabaden.outrider.features.alerts.messages;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Formats a message for the services that take little more than text. In every format, nothing in the message is
 * interpreted as markup.
 */
public final class PlainTextBodies {
    // The text limit. Telegram takes 4,096 characters, as Mattermost once did. In bytes this is also below the 28 KB of
    // Teams and the 64 KB of Matrix.
    private static final int ROOM = 3_600;
    private static final int MAX_TITLE = 250;

    private PlainTextBodies() {}

    public static String telegram(NotificationMessage message, String chat) {
        ObjectNode body = object().put("chat_id", chat).put("text", whole(message));
        body.putObject("link_preview_options").put("is_disabled", true);
        return body.toString();
    }

    /** Returns the body for Gotify, whose app makes a sound from priority 4 and pops up from priority 8. */
    public static String gotify(NotificationMessage message) {
        return object().put("title", title(message))
                .put("message", text(message))
                .put(
                        "priority",
                        switch (message.level()) {
                            case INFO -> 3;
                            case WARN -> 5;
                            case ERROR -> 8;
                        })
                .toString();
    }

    /**
     * Returns the body for Mattermost, as a code block so that no user is mentioned. No line of a message begins with a
     * backtick.
     */
    public static String mattermost(NotificationMessage message) {
        return object().put("username", "Outrider")
                .put("text", "```\n" + whole(message) + "\n```")
                .toString();
    }

    public static String apprise(NotificationMessage message) {
        return object().put("title", title(message))
                .put("body", text(message))
                .put("format", "text")
                .put(
                        "type",
                        switch (message.level()) {
                            case INFO -> "success";
                            case WARN -> "warning";
                            case ERROR -> "failure";
                        })
                .toString();
    }

    /** Returns the body for Matrix, as {@code m.text} because {@code m.notice} raises no notification. */
    public static String matrix(NotificationMessage message) {
        ObjectNode body = object().put("msgtype", "m.text").put("body", whole(message));
        body.putObject("m.mentions");
        return body.toString();
    }

    /** Returns the body for Teams: an Adaptive Card of text runs, which do not interpret Markdown. */
    public static String teams(NotificationMessage message) {
        ObjectNode body = object().put("type", "message");
        ArrayNode blocks = body.putArray("attachments")
                .addObject()
                .put("contentType", "application/vnd.microsoft.card.adaptive")
                .putObject("content")
                .put("type", "AdaptiveCard")
                .put("version", "1.2")
                .putArray("body");
        run(blocks, title(message)).put("weight", "Bolder");
        text(message).lines().forEach(line -> run(blocks, line));
        return body.toString();
    }

    private static ObjectNode run(ArrayNode blocks, String text) {
        return blocks.addObject()
                .put("type", "RichTextBlock")
                .putArray("inlines")
                .addObject()
                .put("type", "TextRun")
                .put("text", text);
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    private static String title(NotificationMessage message) {
        return NotificationTextFormatter.shortened(NotificationTextFormatter.title(message), MAX_TITLE);
    }

    private static String text(NotificationMessage message) {
        return NotificationTextFormatter.body(message, ROOM);
    }

    private static String whole(NotificationMessage message) {
        return title(message) + "\n" + text(message);
    }
}
