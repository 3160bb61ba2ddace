package org.bolabaden.outrider.features.alerts.messages;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Formats a message for a Discord webhook. Discord takes at most 2,000 characters of content, and ten embeds with
 * titles of 256 and descriptions of 4,096 characters, 6,000 in all. Outrider sends at most three embeds: open faults,
 * resolved faults and remarks.
 */
public final class DiscordBody {
    private static final int MAX_CONTENT = 2_000;
    private static final int BAD_ROOM = 3_600;
    private static final int OVER_ROOM = 1_600;
    private static final int REMARKS_ROOM = 400;
    private static final int RED = 0xD83C3E;
    private static final int AMBER = 0xF0B232;
    private static final int GREEN = 0x23A55A;
    private static final int GREY = 0x80848E;

    private DiscordBody() {}

    /** Returns the request body for Discord. No user is mentioned, whatever a name contains. */
    public static String of(NotificationMessage message) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("username", "Outrider")
                .put(
                        "content",
                        NotificationTextFormatter.shortened(
                                "**" + escaped(NotificationTextFormatter.title(message)) + "**", MAX_CONTENT));
        body.putObject("allowed_mentions").putArray("parse");
        ArrayNode embeds = body.putArray("embeds");
        List<String> lines = NotificationTextFormatter.lines(message);
        List<NotificationLine> shown = NotificationTextFormatter.shown(message);
        List<String> bad = new ArrayList<>();
        List<String> over = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            boolean isBad =
                    !message.test() && NotificationMessage.isBad(shown.get(i).kind());
            (isBad ? bad : over).add(escaped(lines.get(i)));
        }
        add(embeds, bad, BAD_ROOM, colour(message));
        add(embeds, over, OVER_ROOM, GREEN);
        add(embeds, NotificationTextFormatter.remarks(message), REMARKS_ROOM, GREY);
        return body.toString();
    }

    private static int colour(NotificationMessage message) {
        return switch (message.level()) {
            case ERROR -> RED;
            case WARN -> AMBER;
            case INFO -> GREY;
        };
    }

    private static void add(ArrayNode embeds, List<String> lines, int room, int colour) {
        if (!lines.isEmpty()) {
            embeds.addObject()
                    .put("description", NotificationTextFormatter.fitting(lines, room))
                    .put("color", colour);
        }
    }

    private static String escaped(String text) {
        StringBuilder out = new StringBuilder(text.length() + 8);
        Stream.of(text.split("", -1))
                .forEach(c -> out.append("*_~`|>\\#[]".contains(c) && !c.isEmpty() ? "\\" + c : c));
        return out.toString();
    }
}
