package org.bolabaden.outrider.core.config.load.services;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow.Mode;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow.Once;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow.Recurring;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow.Span;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow.Timing;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;

/** Describes {@code maintenance:}. */
final class MaintenanceSchema {
    private static final String OFFSET = "(Z|[+-][0-9]{2}:[0-9]{2})";
    private static final Set<String> ZONES = ZoneId.getAvailableZoneIds();

    private static final ScalarSchema<Instant> INSTANT = ScalarSchema.text(
            "a time",
            "a date and time with its offset such as 2026-12-01T03:00Z or 2026-12-01T04:00+01:00",
            MaintenanceSchema::instant,
            schema -> schema.put(
                    "pattern",
                    "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}(:[0-9]{2}(\\.[0-9]{1,9})?)?" + OFFSET + "$"));

    private static final Key<Instant> FROM = Key.optional("from", INSTANT, "When a single window begins.");
    private static final Key<Instant> UNTIL = Key.optional("until", INSTANT, "When a single window ends.");
    private static final Key<List<DayOfWeek>> DAYS = Key.optional(
            "days",
            new ListSchema<>(
                    ScalarSchemas.word("a day", List.of(DayOfWeek.values()), MaintenanceSchema::word),
                    1,
                    "a list of days such as [sat, sun]"),
            "The days on which a repeated window begins. Default: every day.");
    private static final Key<LocalTime> AT = Key.optional(
            "at",
            ScalarSchemas.matching("a time of day", "hours and minutes such as 03:00", "([01][0-9]|2[0-3]):[0-5][0-9]")
                    .map(LocalTime::parse),
            "When a repeated window begins, in its time zone.");
    private static final Key<Duration> FOR =
            Key.optional("for", ScalarSchemas.duration("1m", "7d"), "How long a repeated window lasts.");
    private static final Key<ZoneId> TIMEZONE = Key.optional(
                    "timezone",
                    ScalarSchema.text(
                            "a time zone",
                            "a name of the time zone database such as Europe/Berlin, or UTC",
                            text -> Optional.of(text).filter(ZONES::contains).map(ZoneId::of),
                            schema -> schema.put("pattern", "^[A-Za-z0-9_+/-]{1,64}$")),
                    "The time zone of a repeated window.")
            .byDefault(ZoneOffset.UTC, "UTC");
    private static final Key<Mode> MODE = Key.optional(
                    "mode",
                    ScalarSchemas.word("a mode", Mode.class),
                    "mute suppresses warnings. drain also stops new sessions, if another backend can serve.")
            .byDefault(Mode.MUTE, Mode.MUTE.key());
    private static final Key<String> REASON = Key.optional(
            "reason",
            ScalarSchemas.text("a reason", "a text of 1 to 200 characters", 200).onlyIf(text -> !text.isBlank()),
            "What it is for. Shown in events.");

    private static final Schema<MaintenanceWindow> WINDOW = FixedKeyMappingSchema.checked(
                    "a mapping such as {at: \"03:00\", for: 1h, timezone: Europe/Berlin}",
                    List.of(FROM, UNTIL, DAYS, AT, FOR, TIMEZONE, MODE, REASON),
                    MaintenanceSchema::build)
            .eitherOf(List.of(List.of(FROM, UNTIL), List.of(AT, FOR)));

    /** The {@code maintenance} key, which both services and nodes have. */
    static final Key<List<MaintenanceWindow>> KEY = Key.optional(
            "maintenance",
            new ListSchema<>(WINDOW, 0, "a list of windows such as [{days: [sun], at: \"03:00\", for: 1h}]"),
            "Maintenance windows, during which events are muted.");

    private MaintenanceSchema() {}

    private static Optional<MaintenanceWindow> build(DecodedMapping mapping) {
        Optional<Timing> once =
                mapping.get(FROM).flatMap(from -> mapping.get(UNTIL).flatMap(until -> once(mapping, from, until)));
        return once.or(() ->
                        mapping.get(AT).flatMap(at -> mapping.get(FOR).map(length -> recurring(mapping, at, length))))
                .map(timing -> new MaintenanceWindow(timing, mapping.value(MODE), mapping.get(REASON)));
    }

    private static Optional<Timing> once(DecodedMapping mapping, Instant from, Instant until) {
        for (Key<?> key : List.of(DAYS, TIMEZONE)) {
            mapping.mapping()
                    .find(key.name())
                    .ifPresent(entry -> mapping.cursor()
                            .error(
                                    entry.key().position(),
                                    "'" + key.name()
                                            + "' belongs to a repeated window ('at' and 'for'), expected only"
                                            + " 'from' and 'until'"));
        }
        if (until.isAfter(from)) {
            return Optional.of(new Once(new Span(from, until)));
        }
        mapping.mapping()
                .find(UNTIL.name())
                .ifPresent(entry ->
                        mapping.error(UNTIL, entry.value().shown() + " is not after 'from', expected a later time"));
        return Optional.empty();
    }

    private static Timing recurring(DecodedMapping mapping, LocalTime at, Duration length) {
        List<DayOfWeek> named = mapping.list(DAYS);
        return new Recurring(
                named.isEmpty() ? EnumSet.allOf(DayOfWeek.class) : EnumSet.copyOf(named),
                at,
                length,
                mapping.value(TIMEZONE));
    }

    private static String word(DayOfWeek day) {
        return day.name().substring(0, 3).toLowerCase(Locale.ROOT);
    }

    private static Optional<Instant> instant(String text) {
        try {
            return Optional.of(OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeException refused) {
            return Optional.empty();
        }
    }
}
