package org.bolabaden.outrider.support.events;

/**
 * Something that is closed because the user has not said that it shall be open. That may well be intended, so it is a
 * note of {@code status} and {@code lint}, unless it keeps clients from a published site.
 *
 * @param subject tells it from the others, such as the key or the site's name
 * @param title what is closed, in a few words
 * @param why the rule that closes it
 * @param fix a sentence with the line that opens it
 */
public record ClosedByDefault(String subject, String title, String why, String fix, Condition condition) {
    public ClosedByDefault(String subject, String title, String why, String fix) {
        this(subject, title, why, fix, Condition.WELL);
    }

    public Cause note() {
        return Cause.of(CauseKind.CLOSED_BY_DEFAULT, subject, title, why, fix).as(condition);
    }

    public String line() {
        return title + ": " + why + ". " + fix;
    }
}
