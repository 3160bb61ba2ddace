package org.bolabaden.outrider.support.events;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * One fault or planned outage, with its consequences.
 *
 * @param kind with the subject it tells one cause from another
 * @param title the fault in a few words
 * @param effect the clients or services that it hits; empty if none in particular
 * @param next the remedy; empty if none is needed
 * @param since the overview dates a cause to the time at which it first saw it, unless the cause is older
 * @param down the services that are down because of it
 * @param recovery the title once it is over, where the fault is a part of a node; else empty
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
        List<String> down,
        @JsonIgnore String recovery,
        @JsonIgnore Set<Mark> marks) {

    /** What other code must know of a fault, beside its kind. */
    public enum Mark implements LowerCaseEnum {
        /** The application has answered 400, which it does not while it starts. */
        BAD_REQUEST,
        /** The application or a middleware has answered 500. */
        INTERNAL_ERROR,
        /** A middleware fails before a container that answers. */
        MIDDLEWARE,
        /** The remedy comes from the container's own node, and names the container. */
        OWNERS_REMEDY,
        /** A hold keeps the clients from failing. */
        REQUESTS_WAIT,
        /** The drain is that of a running redeploy. */
        REDEPLOY
    }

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

    /** Returns a fault of this node that keeps no client from a service. */
    public static Cause of(CauseKind kind, String subject, String title, String why, String next) {
        return new Cause(
                kind,
                subject,
                Condition.TROUBLE,
                title,
                "",
                why,
                next,
                Instant.MAX,
                About.CONFIGURATION,
                List.of(),
                "",
                Set.of());
    }

    /** Returns a cause for a service that still serves its clients. */
    public static Cause ofService(CauseKind kind, String service, String title, String why, String next) {
        return of(kind, service, title, why, next).aboutService(service);
    }

    /**
     * Returns a cause by which the clients of those services get errors, whatever the checks say. The overview counts
     * the services as down.
     */
    public static Cause ofOutage(
            CauseKind kind, String subject, String title, String why, String next, List<String> services) {
        return of(kind, subject, title, why, next).asOutageOf(services);
    }

    /** Returns the key that identifies the cause as long as it lasts. */
    public String key() {
        return kind.word() + " " + subject;
    }

    /** Returns this cause as one that began no later than that. */
    public Cause began(Instant at) {
        return since.isAfter(at)
                ? new Cause(kind, subject, condition, title, effect, why, next, at, about, down, recovery, marks)
                : this;
    }

    public Cause as(Condition other) {
        return as(other, down);
    }

    /** Returns a copy with other consequences. */
    public Cause as(Condition other, List<String> services) {
        return new Cause(kind, subject, other, title, effect, why, next, since, about, services, recovery, marks);
    }

    public Cause takingDown(List<String> services) {
        return as(services.isEmpty() ? Condition.TROUBLE : Condition.DOWN, services);
    }

    public Cause asOutageOf(List<String> services) {
        return as(Condition.DOWN, List.copyOf(services))
                .about(services.size() == 1 ? About.ofService(services.getFirst()) : About.CONFIGURATION);
    }

    public Cause about(About other) {
        return new Cause(kind, subject, condition, title, effect, why, next, since, other, down, recovery, marks);
    }

    public Cause aboutNode(String node) {
        return about(About.ofNode(node));
    }

    public Cause aboutService(String service) {
        return about(About.ofService(service));
    }

    public Cause effect(String other) {
        return worded(title, other, why, next);
    }

    public Cause why(String other) {
        return worded(title, effect, other, next);
    }

    public Cause worded(String title, String effect, String why, String next) {
        return new Cause(kind, subject, condition, title, effect, why, next, since, about, down, recovery, marks);
    }

    public Cause recovery(String other) {
        return new Cause(kind, subject, condition, title, effect, why, next, since, about, down, other, marks);
    }

    public Cause marked(Set<Mark> more) {
        return new Cause(
                kind,
                subject,
                condition,
                title,
                effect,
                why,
                next,
                since,
                about,
                down,
                recovery,
                Stream.concat(marks.stream(), more.stream()).collect(Collectors.toSet()));
    }

    public String sentence() {
        return effect.isEmpty() ? title : title + ": " + effect;
    }
}
