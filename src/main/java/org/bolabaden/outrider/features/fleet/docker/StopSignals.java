package org.bolabaden.outrider.features.fleet.docker;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Tells the signals that stop a container from those that make its program reread or reopen files. */
final class StopSignals {

    private static final Set<String> ENDING = Set.of("2", "9", "15");
    private static final String HANG_UP = "1";
    private static final Map<String, String> NUMBERS = Map.of(
            "HUP", "1", "INT", "2", "QUIT", "3", "KILL", "9", "USR1", "10", "USR2", "12", "TERM", "15", "WINCH", "28",
            "PWR", "30", "RTMIN+3", "37");

    private StopSignals() {}

    /**
     * Returns true if the signal, a name or a number, stops the container. Podman's events name no signal, and Java
     * survives SIGQUIT.
     *
     * @param own supplies the container's {@code STOPSIGNAL}, such as Apache's SIGWINCH
     */
    static boolean stops(String signal, Supplier<String> own) {
        String number = number(signal);
        return ENDING.contains(number)
                || (!number.isEmpty() && !number.equals(HANG_UP) && number.equals(number(own.get())));
    }

    private static String number(String signal) {
        return NUMBERS.getOrDefault(signal.toUpperCase(Locale.ROOT).replaceFirst("^SIG", ""), signal);
    }
}
