package org.bolabaden.outrider.cli.importing.haproxy;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.core.haproxy.cfg.HealthCheckConverter;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;
import org.bolabaden.outrider.core.haproxy.cfg.UnimportedConfigLines;

/** Converts the settings of a backend of haproxy.cfg into keys of services.yaml. Pure. */
final class BackendSettingsConverter {
    /** HAProxy reads the first letters of a unit alone: {@code 15min} and {@code 30sec} are times. */
    private static final Pattern TIME = Pattern.compile("([0-9]{1,9})(?:(ms|s|m|h|d)[a-z]*)?");

    private static final Map<String, Long> MILLIS =
            Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration MAX_TIMEOUT = Duration.ofDays(24);

    private final ImportedServiceDraft draft = ImportedServiceDraft.part();

    private BackendSettingsConverter() {}

    /**
     * Converts the settings of a haproxy.cfg backend into keys of services.yaml, and marks their lines as handled.
     *
     * @param http whether the frontend speaks HTTP
     */
    static ImportedServiceDraft take(ProxySection section, UnimportedConfigLines lines, boolean http) {
        BackendSettingsConverter converter = new BackendSettingsConverter();
        Optional<Line> server = lines.takeLast("timeout server \\S+");
        Optional<Line> tunnel = lines.takeLast("timeout tunnel \\S+");
        (http ? server : tunnel.or(() -> server)).ifPresent(converter::timeout);
        if (http) {
            tunnel.ifPresent(line -> converter.draft.lacks(line.toString()));
        }
        lines.takeLast("balance .+").ifPresent(converter::balance);
        // A TCP proxy ignores a cookie, but its line is taken all the same, or it would count as unknown.
        Optional<Line> cookie = lines.takeLast("cookie .+");
        if (http) {
            cookie.ifPresent(converter::cookie);
        }
        HealthCheckConverter.take(section, lines, http, converter.draft);
        ServerLineConverter.take(section, lines, http, converter.draft);
        return converter.draft;
    }

    private void timeout(Line line) {
        Matcher time = TIME.matcher(line.word(2));
        String unit = time.matches() ? Objects.toString(time.group(2), "ms") : "";
        Duration length =
                Duration.ofMillis(unit.isEmpty() ? 0 : Long.parseLong(time.group(1)) * MILLIS.getOrDefault(unit, 0L));
        if (length.compareTo(MIN_TIMEOUT) < 0 || length.compareTo(MAX_TIMEOUT) > 0) {
            draft.lacks(line + ", expected a time from 1s to 24d");
        } else {
            draft.keys.put("timeout", time.group(1) + unit);
        }
    }

    private void balance(Line line) {
        switch (line.word(1)) {
            case "roundrobin", "static-rr" -> {}
            case "leastconn" -> draft.keys.put("balance", "leastconn");
            // "balance first" keeps the later servers idle as spares, which services.yaml cannot express.
            case "first" -> draft.close(line.toString());
            default -> draft.lacks(line + ": round robin is used instead");
        }
    }

    private void cookie(Line line) {
        draft.keys.put("sticky", true);
        if (!line.words().contains("insert")) {
            draft.lacks(line + ": 'sticky' inserts its own cookie instead");
        }
    }
}
