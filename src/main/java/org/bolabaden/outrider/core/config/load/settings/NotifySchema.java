package org.bolabaden.outrider.core.config.load.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Pace;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Selection;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Target;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.SpellingSuggester;
import org.bolabaden.outrider.core.config.yaml.ValueWithPosition;
import org.bolabaden.outrider.core.config.yaml.YamlDecodeCursor;
import org.bolabaden.outrider.support.events.AlertType;
import org.bolabaden.outrider.support.events.Event.Level;
import org.bolabaden.outrider.support.events.EventNames;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;

/** Describes {@code notify:}, the list of the receivers of notifications. */
final class NotifySchema {
    static final Schema<List<ServiceName>> SERVICE_NAMES = new ListSchema<>(
            ScalarSchemas.matching(
                            "the name of a service",
                            "letters, digits, '.', '-' and '_'",
                            "[A-Za-z0-9][A-Za-z0-9._-]{0,252}")
                    .map(ServiceName::new),
            1,
            "a list of services' names");

    private static final Key<String> NAME = Key.optional(
            "name",
            ScalarSchemas.matching(
                    "a receiver's name", "1 to 64 letters, digits, '.', '-' and '_'", "[A-Za-z0-9._-]{1,64}"),
            "Its name in metrics, events and 'outrider notify'. Default: its kind.");
    private static final Key<Target> WEBHOOK =
            Key.optional("webhook", NotifyTargetSchemas.WEBHOOK, "Your own HTTP endpoint. It gets JSON by POST.");
    private static final Key<Target> ALERTMANAGER = key(
            NotificationReceiver.Messenger.ALERTMANAGER,
            "An Alertmanager. Defaults: repeat_after 1m, most_per_hour 1000.");
    private static final List<Key<Target>> TARGETS = List.of(
            WEBHOOK,
            Key.optional("ntfy", NotifyTargetSchemas.NTFY, "A topic of ntfy."),
            Key.optional("discord", NotifyTargetSchemas.DISCORD, "A Discord channel, by its webhook."),
            Key.optional("slack", NotifyTargetSchemas.SLACK, "A Slack channel, by its incoming webhook."),
            Key.optional("email", NotifyTargetSchemas.EMAIL, "Mail over SMTP."),
            key(NotificationReceiver.Messenger.TELEGRAM, "A Telegram chat, by a bot. Needs no url."),
            key(NotificationReceiver.Messenger.GOTIFY, "A Gotify server."),
            key(NotificationReceiver.Messenger.MATTERMOST, "A Mattermost channel, by its incoming webhook."),
            key(NotificationReceiver.Messenger.APPRISE, "An Apprise API, at /notify/KEY."),
            key(NotificationReceiver.Messenger.MATRIX, "A Matrix room, by its homeserver."),
            key(NotificationReceiver.Messenger.TEAMS, "A Teams channel, by a workflow's webhook."),
            ALERTMANAGER);
    private static final Key<Path> CA =
            FilePathSchemas.key("ca", "PEM file with the CAs to trust. Default: the system's.");
    private static final Key<Level> MIN_LEVEL = Key.optional(
                    "min_level", ScalarSchemas.word("a level", Level.class), "The lowest level of events to report.")
            .byDefault(Selection.DEFAULT.minLevel(), "warn");
    private static final Key<List<String>> EVENTS = Key.optional(
            "events",
            new ListSchema<>(
                    ScalarSchemas.matching(
                                    "the name of an event", "a name such as backend_down", "[a-z][a-z0-9_]{0,63}")
                            .then(NotifySchema::event),
                    1,
                    "a list of events' names"),
            "Report these events only. The end of a problem is always reported. Default: all.");
    private static final Key<List<ServiceName>> SERVICES = Key.optional(
            "services", SERVICE_NAMES, "Report these services only. Default: all, plus events without a service.");
    private static final Key<Duration> ALERT_AFTER = Key.optional(
            "alert_after",
            ScalarSchemas.duration("0s", "1h"),
            "How long a problem must last before it is reported. Default: 2m, and 0s for a webhook or Alertmanager.");
    private static final Key<Duration> GROUP_FOR = Key.optional(
            "group_for",
            ScalarSchemas.duration("0s", "1h"),
            Pace.DEFAULT.groupFor(),
            "How long to wait to group alerts into one message.");
    private static final Key<Duration> REPEAT_AFTER = Key.optional(
            "repeat_after",
            ScalarSchemas.orOff(ScalarSchemas.duration("1m", "30d"), Duration.ZERO),
            Pace.DEFAULT.repeatAfter(),
            "How often to repeat unresolved alerts, or off.");
    private static final Key<Integer> MAX_PER_HOUR = Key.optional(
            "most_per_hour",
            ScalarSchemas.wholeNumber("a number of messages", 1, 1_000),
            Pace.DEFAULT.maxPerHour(),
            "The maximum number of messages per hour; further ones are combined into one. Alerts for a site or node"
                    + " that is down are exempt.");

    private static final FixedKeyMappingSchema<ValueWithPosition<NotificationReceiver>> RECEIVER =
            FixedKeyMappingSchema.checked(
                            "a mapping such as {ntfy: {url: \"https://ntfy.sh/TOPIC\"}}",
                            Stream.of(
                                            List.of(NAME),
                                            TARGETS,
                                            List.of(
                                                    CA,
                                                    MIN_LEVEL,
                                                    EVENTS,
                                                    SERVICES,
                                                    ALERT_AFTER,
                                                    GROUP_FOR,
                                                    REPEAT_AFTER,
                                                    MAX_PER_HOUR))
                                    .<Key<?>>flatMap(List::stream)
                                    .toList(),
                            NotifySchema::build)
                    .eitherOf(TARGETS.stream().map(List::<Key<?>>of).toList());

    static final Schema<List<NotificationReceiver>> SCHEMA =
            new ListSchema<>(RECEIVER, 0, "a list of receivers").then(NotifySchema::distinct);

    private NotifySchema() {}

    private static Key<Target> key(NotificationReceiver.Messenger service, String what) {
        return Key.optional(service.word(), NotifyTargetSchemas.of(service), what);
    }

    private static Pace usualPace(DecodedMapping mapping) {
        if (mapping.has(ALERTMANAGER)) {
            return Pace.ALERTMANAGER;
        }
        return mapping.has(WEBHOOK) ? Pace.WEBHOOK : Pace.DEFAULT;
    }

    private static Optional<ValueWithPosition<NotificationReceiver>> build(DecodedMapping mapping) {
        Selection selection = new Selection(
                mapping.value(MIN_LEVEL), Set.copyOf(mapping.list(EVENTS)), Set.copyOf(mapping.list(SERVICES)));
        Pace usual = usualPace(mapping);
        Pace pace = new Pace(
                mapping.get(ALERT_AFTER).orElse(usual.alertAfter()),
                mapping.value(GROUP_FOR),
                mapping.get(REPEAT_AFTER).orElse(usual.repeatAfter()),
                mapping.get(MAX_PER_HOUR).orElse(usual.maxPerHour()));
        return TARGETS.stream()
                .flatMap(key -> mapping.get(key).stream())
                .findFirst()
                .map(to -> new ValueWithPosition<>(
                        new NotificationReceiver(
                                mapping.get(NAME).orElse(to.kind()), to, mapping.get(CA), selection, pace),
                        mapping.located(NAME)
                                .map(ValueWithPosition::position)
                                .orElse(mapping.mapping().position()),
                        mapping.cursor().path()));
    }

    /**
     * Refuses an unknown event name. A misspelt name would never match, and the missing notifications would go
     * unnoticed.
     */
    private static Optional<String> event(ValueWithPosition<String> name, YamlDecodeCursor cursor) {
        List<String> known = Stream.concat(
                        EventNames.ALL.stream(), Stream.of(AlertType.values()).map(AlertType::word))
                .toList();
        if (known.contains(name.value())) {
            return Optional.of(name.value());
        }
        String remedy = SpellingSuggester.of(name.value(), known)
                .map(near -> "did you mean '" + near + "'?")
                .orElse("expected one of those in docs/reference/events.md, such as backend_down");
        cursor.errors().add(name, "there is no event " + ConfigExcerptRedactor.name(name.value()) + ", " + remedy);
        return Optional.empty();
    }

    /** Returns the receivers, and reports any two that have the same name. */
    private static Optional<List<NotificationReceiver>> distinct(
            ValueWithPosition<List<ValueWithPosition<NotificationReceiver>>> written, YamlDecodeCursor cursor) {
        Set<String> names = new HashSet<>();
        written.value().stream()
                .filter(receiver -> !names.add(receiver.value().name()))
                .forEach(second -> cursor.errors()
                        .add(
                                second,
                                "another receiver is called "
                                        + ConfigExcerptRedactor.name(
                                                second.value().name())
                                        + " too, expected a 'name' of its own"));
        return Optional.of(
                written.value().stream().map(ValueWithPosition::value).toList());
    }
}
