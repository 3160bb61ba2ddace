package org.bolabaden.outrider.features.alerts.messages;

import java.util.List;
import java.util.stream.Stream;

/**
 * A notification as an email.
 *
 * @param subject one line
 * @param body plain text; carriage returns are added when it is encoded
 */
public record MailText(String subject, String body) {
    private static final int MAX_SUBJECT = 200;
    private static final int MAX_BODY = 100_000;

    /** Formats a message as an email. */
    public static MailText of(NotificationMessage message) {
        List<String> lines = Stream.concat(
                        NotificationTextFormatter.lines(message).stream(),
                        NotificationTextFormatter.remarks(message).stream())
                .toList();
        return new MailText(
                "[outrider] "
                        + NotificationTextFormatter.shortened(NotificationTextFormatter.title(message), MAX_SUBJECT),
                NotificationTextFormatter.fitting(lines, MAX_BODY) + "\n");
    }
}
