package org.bolabaden.outrider.features.alerts.messages;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Formats a message for a Slack incoming webhook. Slack takes at most 50 blocks, a header of 150 characters and
 * sections of 3,000. Outrider sends a header and at most {@value #MAX_SECTIONS} sections.
 */
public final class SlackBody {
    private static final int MAX_HEADER = 150;
    private static final int MAX_SECTION = 3_000;
    private static final int MAX_SECTIONS = 5;

    private SlackBody() {}

    /** Returns the request body for Slack. No user is mentioned, whatever a name contains. */
    public static String of(NotificationMessage message) {
        String title = NotificationTextFormatter.title(message);
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("text", escaped(title));
        ArrayNode blocks = body.putArray("blocks");
        blocks.addObject()
                .put("type", "header")
                .putObject("text")
                .put("type", "plain_text")
                .put("text", NotificationTextFormatter.shortened(title, MAX_HEADER));
        List<String> lines = Stream.concat(
                        NotificationTextFormatter.lines(message).stream(),
                        NotificationTextFormatter.remarks(message).stream())
                .map(line -> NotificationTextFormatter.shortened(escaped(line), MAX_SECTION / 2))
                .toList();
        sections(lines)
                .forEach(text -> blocks.addObject()
                        .put("type", "section")
                        .putObject("text")
                        .put("type", "mrkdwn")
                        .put("text", text)
                        .put("verbatim", true));
        return body.toString();
    }

    private static List<String> sections(List<String> lines) {
        List<String> sections = new ArrayList<>();
        List<String> left = lines;
        while (!left.isEmpty()) {
            if (sections.size() == MAX_SECTIONS - 1) {
                sections.add(NotificationTextFormatter.fitting(left, MAX_SECTION));
                return sections;
            }
            int taken = fit(left);
            sections.add(String.join("\n", left.subList(0, taken)));
            left = left.subList(taken, left.size());
        }
        return sections;
    }

    private static int fit(List<String> lines) {
        int used = 0;
        for (int i = 0; i < lines.size(); i++) {
            used += lines.get(i).length() + 1;
            if (used > MAX_SECTION) {
                return i;
            }
        }
        return lines.size();
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
