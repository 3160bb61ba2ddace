package org.bolabaden.outrider.overview;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One thing that is wrong or planned, with all that follows from it.
 *
 * @param kind {@code node}, {@code proxy}, {@code service} and so on; with the subject it tells one cause from another
 * @param title what, in a few words
 * @param effect whom it hits; empty: nobody in particular
 * @param next what to do; empty: nothing
 * @param down the services that are down by it
 */
public record Cause(
        String kind,
        String subject,
        Condition condition,
        String title,
        String effect,
        String why,
        String next,
        Instant since,
        About about,
        List<String> down) {

    /** Where to look; all absent: at the configuration. */
    public record About(Optional<String> node, Optional<String> service, Optional<String> backend) {
        static final About CONFIGURATION = new About(Optional.empty(), Optional.empty(), Optional.empty());

        static About ofNode(String node) {
            return new About(Optional.of(node), Optional.empty(), Optional.empty());
        }

        static About ofService(String service) {
            return new About(Optional.empty(), Optional.of(service), Optional.empty());
        }
    }

    /** One of this node's configuration: what ran before goes on. */
    public static Cause ofConfiguration(
            String kind, String subject, String title, String why, String next, Instant since) {
        return new Cause(kind, subject, Condition.TROUBLE, title, "", why, next, since, About.CONFIGURATION, List.of());
    }

    /** One of a service that goes on serving. */
    public static Cause ofService(String kind, String service, String title, String why, String next, Instant since) {
        return new Cause(
                kind, service, Condition.TROUBLE, title, "", why, next, since, About.ofService(service), List.of());
    }

    /** One by which visitors of those services get errors, whatever the checks say. The overview counts the services as down. */
    public static Cause ofOutage(
            String kind, String subject, String title, String why, String next, Instant since, List<String> services) {
        About about = services.size() == 1 ? About.ofService(services.getFirst()) : About.CONFIGURATION;
        return new Cause(kind, subject, Condition.DOWN, title, "", why, next, since, about, List.copyOf(services));
    }

    /** The same as long as it lasts. */
    public String key() {
        return kind + " " + subject;
    }

    /** The same, known for longer. */
    public Cause began(Instant earlier) {
        return new Cause(kind, subject, condition, title, effect, why, next, earlier, about, down);
    }

    public String sentence() {
        return effect.isEmpty() ? title : title + ": " + effect;
    }
}
