package org.bolabaden.outrider.support.systemd;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The notifications that systemd requests from this process through its environment.
 *
 * @param socket the socket on which systemd listens
 * @param watchdog the silence after which systemd takes the service for hung; empty if there is no watchdog
 */
record NotifySocketSettings(String socket, Optional<Duration> watchdog) {
    static final String SOCKET = "NOTIFY_SOCKET";

    /**
     * Reads {@code NOTIFY_SOCKET}, {@code WATCHDOG_USEC} and {@code WATCHDOG_PID}.
     *
     * @param pid this process's id; a watchdog that is meant for its parent is ignored
     * @return empty if systemd requests no notifications
     */
    static Optional<NotifySocketSettings> in(Map<String, String> environment, long pid) {
        String socket = environment.getOrDefault(SOCKET, "");
        if (socket.isEmpty()) {
            return Optional.empty();
        }
        String whose = environment.getOrDefault("WATCHDOG_PID", "");
        boolean ours = whose.isEmpty() || whose.equals(Long.toString(pid));
        return Optional.of(new NotifySocketSettings(
                socket, ours ? micros(environment.getOrDefault("WATCHDOG_USEC", "")) : Optional.empty()));
    }

    private static Optional<Duration> micros(String text) {
        // The number is limited to eighteen digits, which always fit into a long.
        if (!text.matches("[0-9]{1,18}") || Long.parseLong(text) == 0) {
            return Optional.empty();
        }
        return Optional.of(Duration.ofNanos(Math.multiplyExact(Math.min(Long.parseLong(text), 1L << 53), 1_000L)));
    }
}
