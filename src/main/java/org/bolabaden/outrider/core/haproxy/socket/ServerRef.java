package org.bolabaden.outrider.core.haproxy.socket;

import java.util.Optional;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.support.events.Event;

/**
 * Names one server in HAProxy: {@code backend/server}.
 *
 * @param backend the proxy's name; letters, digits and {@code -_.:}
 * @param server the server's name; the same characters
 */
public record ServerRef(String backend, String server) {
    // Names follow HAProxy's own rule, and fit a host of 253 characters with a port. The rule also keeps ';', spaces
    // and line breaks out of commands.
    private static final int MAX = 300;
    private static final String SYMBOLS = "_.:-";

    /**
     * The name of a {@code backup} server that refuses every connection. While a backend has no primary, its clients
     * retry there. Outrider neither checks nor changes it.
     */
    public static final String WAITING = "outrider:wait";

    public ServerRef {
        requireName(backend);
        requireName(server);
    }

    static String requireName(String name) {
        if (!isName(name)) {
            throw new IllegalArgumentException(
                    "not a name that HAProxy accepts: '" + name + "' (letters, digits, '-', '_', '.' and ':')");
        }
        return name;
    }

    public static boolean isName(String name) {
        for (int at = 0; at < name.length(); at++) {
            char c = name.charAt(at);
            boolean letterOrDigit = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z');
            if (!letterOrDigit && SYMBOLS.indexOf(c) < 0) {
                return false;
            }
        }
        return !name.isEmpty() && name.length() <= MAX;
    }

    /** Labels the event with this server, under its name in the registry if it has one. */
    public Event in(Event event, Optional<BackendId> registered) {
        return registered
                .map(known -> event.service(known.service()).backend(known.endpoint()))
                .orElseGet(() -> event.service(backend).backend(server));
    }

    @Override
    public String toString() {
        return backend + "/" + server;
    }
}
