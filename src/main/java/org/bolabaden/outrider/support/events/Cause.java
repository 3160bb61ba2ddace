package org.bolabaden.outrider.support.events;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One fault or planned outage, with its consequences.
 *
 * @param kind with the subject it tells one cause from another
 * @param title the fault in a few words
 * @param effect the clients or services that it hits; empty if none in particular
 * @param next the remedy; empty if none is needed
 * @param down the services that are down because of it
 */
public record Cause(
        CauseKind kind,
        String subject,
        Condition condition,
        String title,
        String effect,
        String why,
        String next,
        Instant since,
        About about,
        List<String> down) {

    /** The node, service or backend that a cause concerns. If all are absent, it concerns the configuration.
     *
     * @param server the backend's name in a followed HAProxy: {@code backend/server}
     */
    public record About(
            Optional<String> node, Optional<String> service, Optional<String> backend, Optional<String> server) {
        public static final About CONFIGURATION = new About(Optional.empty(), Optional.empty(), Optional.empty());

        public About(Optional<String> node, Optional<String> service, Optional<String> backend) {
            this(node, service, backend, Optional.empty());
        }

        public static About ofNode(String node) {
            return new About(Optional.of(node), Optional.empty(), Optional.empty());
        }

        public static About ofService(String service) {
            return new About(Optional.empty(), Optional.of(service), Optional.empty());
        }
    }

    /** Returns a cause in this node's configuration, under which the previous configuration goes on running. */
    public static Cause ofConfiguration(
            CauseKind kind, String subject, String title, String why, String next, Instant since) {
        return new Cause(kind, subject, Condition.TROUBLE, title, "", why, next, since, About.CONFIGURATION, List.of());
    }

    /** Returns a cause for a service that still serves its clients. */
    public static Cause ofService(
            CauseKind kind, String service, String title, String why, String next, Instant since) {
        return new Cause(
                kind, service, Condition.TROUBLE, title, "", why, next, since, About.ofService(service), List.of());
    }

    /**
     * Returns a cause by which the clients of those services get errors, whatever the checks say. The overview counts
     * the services as down.
     */
    public static Cause ofOutage(
            CauseKind kind,
            String subject,
            String title,
            String why,
            String next,
            Instant since,
            List<String> services) {
        About about = services.size() == 1 ? About.ofService(services.getFirst()) : About.CONFIGURATION;
        return new Cause(kind, subject, Condition.DOWN, title, "", why, next, since, about, List.copyOf(services));
    }

    /** Returns the key that identifies the cause as long as it lasts. */
    public String key() {
        return kind.word() + " " + subject;
    }

    /** Returns a copy of this fault or outage that began at the given earlier time. */
    public Cause began(Instant earlier) {
        return new Cause(kind, subject, condition, title, effect, why, next, earlier, about, down);
    }

    /** Returns a copy with other consequences. */
    public Cause as(Condition other, List<String> services) {
        return new Cause(kind, subject, other, title, effect, why, next, since, about, services);
    }

    /** Returns a copy in other words. */
    public Cause worded(String otherEffect, String otherWhy) {
        return new Cause(kind, subject, condition, title, otherEffect, otherWhy, next, since, about, down);
    }

    public String sentence() {
        return effect.isEmpty() ? title : title + ": " + effect;
    }
}
