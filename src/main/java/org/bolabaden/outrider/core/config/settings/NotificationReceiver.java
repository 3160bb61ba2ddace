package org.bolabaden.outrider.core.config.settings;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.events.Event.Level;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;
import org.bolabaden.outrider.support.secret.LoginCredentials;

/**
 * A receiver of notifications, which is told when a fault begins and when it ends.
 *
 * @param name unique among the receivers; a label of the metrics
 * @param target where messages go, and in which form
 * @param ca a PEM file with the CAs to trust; empty: the system's
 * @param selection which events are sent
 * @param pace how often messages are sent
 */
public record NotificationReceiver(String name, Target target, Optional<Path> ca, Selection selection, Pace pace) {

    /**
     * The events that a receiver is notified of.
     *
     * @param minLevel the lowest level of an event that opens a fault
     * @param events names of events; empty: all
     * @param services names of services; empty: all, and events that belong to no service
     */
    public record Selection(Level minLevel, Set<String> events, Set<ServiceName> services) {
        public static final Selection DEFAULT = new Selection(Level.WARN, Set.of(), Set.of());

        public Selection {
            events = Set.copyOf(events);
            services = Set.copyOf(services);
        }
    }

    /**
     * How often a receiver is notified.
     *
     * @param alertAfter how long a fault must last before it is reported; 0 s to 1 h
     * @param groupFor how long to wait for more events before a message is sent; 0 s to 1 h
     * @param repeatAfter how often an open fault is reported again; zero: never; else 1 min to 30 d
     * @param maxPerHour the most messages in any hour; 1 to 1,000
     */
    public record Pace(Duration alertAfter, Duration groupFor, Duration repeatAfter, int maxPerHour) {
        /** The pace for people. An uptime monitor that wants three failures a minute apart waits as long. */
        public static final Pace DEFAULT =
                new Pace(Duration.ofMinutes(2), Duration.ofSeconds(10), Duration.ofHours(4), 20);

        public static final Pace WEBHOOK =
                new Pace(Duration.ZERO, DEFAULT.groupFor, DEFAULT.repeatAfter, DEFAULT.maxPerHour);

        /** The pace for Alertmanager, which forgets alerts that are not repeated and does its own grouping. */
        public static final Pace ALERTMANAGER = new Pace(Duration.ZERO, DEFAULT.groupFor, Duration.ofMinutes(1), 1_000);

        public Pace {
            if (maxPerHour < 1) {
                throw new IllegalArgumentException("most_per_hour out of range: " + maxPerHour + " (1 to 1000)");
            }
        }
    }

    /** The destination of a receiver's notifications. */
    public sealed interface Target {
        /** Returns false for a webhook and for Alertmanager, which are programs and get each node's own view. */
        default boolean isReadByPeople() {
            return !(this instanceof Webhook)
                    && !(this instanceof Channel channel && channel.service() == Messenger.ALERTMANAGER);
        }

        /** Returns the key that selects this kind of target in watcher.yaml. */
        default String kind() {
            return switch (this) {
                case Webhook webhook -> "webhook";
                case Ntfy ntfy -> "ntfy";
                case Discord discord -> "discord";
                case Slack slack -> "slack";
                case Email email -> "email";
                case Channel channel -> channel.service().word();
            };
        }
    }

    /**
     * A webhook of the user's own, which receives JSON.
     *
     * @param token the secret that authenticates Outrider to the webhook; empty for none
     * @param signatureFile the file with the key for the body's HMAC; empty for no signature
     */
    public record Webhook(Address url, Optional<Token> token, Optional<Path> signatureFile) implements Target {}

    /**
     * A secret that is sent to a webhook in a header.
     *
     * @param header the header's name; empty: {@code Authorization: Bearer …}
     * @param file the file whose first line is the secret
     */
    public record Token(Optional<String> header, Path file) {}

    /**
     * A topic of ntfy.
     *
     * @param url with the topic as the last part of its path
     * @param priority the priority of a message about a fault, 1 to 5; empty: 5 for an error, else 4
     * @param tags the tags to add to the one for the severity
     * @param tokenFile the file with the access token; empty: none
     */
    public record Ntfy(Address url, Optional<Integer> priority, List<String> tags, Optional<Path> tokenFile)
            implements Target {
        public Ntfy {
            tags = List.copyOf(tags);
        }
    }

    /** A channel of Discord, by its webhook. */
    public record Discord(Address url) implements Target {}

    /** A channel of Slack, by its incoming webhook. */
    public record Slack(Address url) implements Target {}

    /**
     * A messaging service that takes a message in one HTTP request, each service in its own format.
     *
     * @param room the Telegram chat or the Matrix room; "" for other services
     */
    public record Channel(Messenger service, Address url, Optional<Path> tokenFile, String room) implements Target {}

    /** The messaging services that a {@link Channel} can send to. */
    public enum Messenger implements LowerCaseEnum {
        TELEGRAM,
        GOTIFY,
        MATTERMOST,
        APPRISE,
        MATRIX,
        TEAMS,
        ALERTMANAGER
    }

    /**
     * Notification by email.
     *
     * @param server the SMTP server that accepts the mail
     * @param tls how the SMTP session is encrypted
     * @param login the credentials; empty if the server needs none
     */
    public record Email(Endpoint server, MailTls tls, Optional<LoginCredentials> login, String from, List<String> to)
            implements Target {
        public Email {
            to = List.copyOf(to);
        }
    }

    /** How the session with an SMTP server is encrypted. */
    public enum MailTls {
        /** The session begins unencrypted and must be upgraded to TLS. */
        STARTTLS,
        /** The session uses TLS from the first byte. */
        TLS,
        NONE
    }

    /** A URL that may itself be a secret, as those of Discord and Slack are. */
    public sealed interface Address {
        /** A URL that is written in watcher.yaml. Only its host is ever shown. */
        record Written(URI url) implements Address {
            @Override
            public String toString() {
                return "a URL at " + url.getHost();
            }
        }

        /** A URL that is read from the first line of a file. */
        record InFile(Path file) implements Address {}
    }
}
