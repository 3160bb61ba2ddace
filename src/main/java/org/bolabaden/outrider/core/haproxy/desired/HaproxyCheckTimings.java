package org.bolabaden.outrider.core.haproxy.desired;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.health.followed.HaproxyCheckTiming;

/**
 * Finds the {@link HaproxyCheckTiming} of a server. HAProxy's statistics have its {@code fall}, and only the file has
 * its interval. Pure.
 */
public final class HaproxyCheckTimings {
    public static final HaproxyCheckTimings NONE = new HaproxyCheckTimings(UserHaproxyConfig.NONE);

    private static final int DEFAULT_FALL = 3;
    // Few files check more often than this.
    private static final Duration UNREAD_INTERVAL = Duration.ofMillis(500);

    private final Map<String, Map<String, Written>> backends = new HashMap<>();
    private final UserHaproxyConfig files;

    private record Written(Optional<Duration> interval, boolean fall, Duration minInterval) {}

    public HaproxyCheckTimings(UserHaproxyConfig files) {
        this.files = files;
        files.backends().forEach((backend, section) -> {
            if (!section.conditional()) {
                backends.put(
                        backend,
                        section.servers().stream()
                                .collect(Collectors.toMap(
                                        BackendServerLines.Line::name,
                                        line -> written(line.words()),
                                        (first, _) -> first)));
            }
        });
    }

    private static Written written(List<String> options) {
        Optional<Duration> interval = time(options, options.contains("fastinter") ? "fastinter" : "inter");
        Duration min = Stream.of("inter", "fastinter", "downinter")
                .map(option -> time(options, option).orElse(Duration.ZERO))
                .min(Comparator.naturalOrder())
                .orElseThrow();
        // With "observe", clients' errors count towards the fall too, so its time is unknown.
        return new Written(interval.filter(_ -> !options.contains("observe")), options.contains("fall"), min);
    }

    private static Optional<Duration> time(List<String> options, String option) {
        int at = options.lastIndexOf(option);
        return at < 0
                ? Optional.of(HaproxyCheckTiming.DEFAULT_INTERVAL)
                : options.stream()
                        .skip(at + 1L)
                        .findFirst()
                        .flatMap(time -> DurationText.parse(time.matches("[0-9]+") ? time + "ms" : time));
    }

    /** Returns the time that HAProxy's check needs at least to bring a server back after it was marked down. */
    public Duration minRise(ServerRef server, ActualState actual) {
        ProxyStats row = actual.serverStats().get(server);
        return line(backends.getOrDefault(server.backend(), Map.of()), server.server())
                .minInterval()
                .multipliedBy(row == null ? 0 : Math.max(0, row.rise() - 1));
    }

    /** Returns the server's check; empty if it has none, or if the user has not written its backend. */
    public Optional<HaproxyCheckTiming> of(ServerRef server, ActualState actual) {
        ProxyStats row = actual.serverStats().get(server);
        if (row == null || row.fall() == 0 || !files.has(server.backend())) {
            return Optional.empty();
        }
        Written written = line(backends.getOrDefault(server.backend(), Map.of()), server.server());
        boolean deliberate = (written.fall() || row.fall() != DEFAULT_FALL)
                && HealthCheckTypeDetector.asks(HealthCheckTypeDetector.result(row));
        return Optional.of(new HaproxyCheckTiming(row.fall(), written.interval(), deliberate));
    }

    /** The slots of a {@code server-template} have its name and a number. */
    private static Written line(Map<String, Written> lines, String server) {
        Written own = lines.get(server);
        return own != null
                ? own
                : lines.getOrDefault(
                        server.replaceFirst("[0-9]+$", ""), new Written(Optional.empty(), false, UNREAD_INTERVAL));
    }

    public UserHaproxyConfig files() {
        return files;
    }
}
