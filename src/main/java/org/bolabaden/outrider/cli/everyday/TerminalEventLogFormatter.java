package org.bolabaden.outrider.cli.everyday;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.RecordedEvent;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The log of {@code outrider run} for a person at a terminal.
 *
 * @param api the settings of the HTTP interface, whose page the log names at the start
 */
record TerminalEventLogFormatter(Terminal terminal, NodeSettings.Api api) {
    /**
     * Returns true if standard output is a terminal, and not the log of a container that was given one ({@code docker
     * run -t}).
     */
    static boolean shouldUse(Terminal terminal) {
        try {
            return terminal.interactive() && !Files.isSameFile(Path.of("/proc/self/fd/1"), Path.of("/proc/1/fd/1"));
        } catch (IOException anotherUsersProcess) {
            return true;
        }
    }

    String line(RecordedEvent recorded) {
        Event event = recorded.event();
        String details = Stream.of(
                        event.service(),
                        event.backend(),
                        event.from().flatMap(from -> event.to().map(to -> from + " -> " + to)),
                        event.reason(),
                        event.duration().map(took -> "(" + took.toMillis() + " ms)"))
                .flatMap(Optional::stream)
                .map(detail -> "  " + detail)
                .collect(Collectors.joining());
        String line =
                terminal.faint(recorded.at().truncatedTo(ChronoUnit.SECONDS).toString()) + "  " + level(event) + "  "
                        + terminal.strong(event.name()) + details;
        return event.name().equals("started")
                ? line + "\nThe status page is at " + terminal.strong(page()) + " (Ctrl-C stops Outrider)"
                : line;
    }

    private String level(Event event) {
        return switch (event.level()) {
            case INFO -> "info ";
            case WARN -> terminal.doubtful("warn ");
            case ERROR -> terminal.bad("error");
        };
    }

    private String page() {
        String host = switch (api.listen().host()) {
            case "0.0.0.0" -> "127.0.0.1";
            case "::" -> "::1";
            default -> api.listen().host();
        };
        return (api.tls().isPresent() ? "https://" : "http://")
                + new Endpoint(host, api.listen().port()) + "/";
    }
}
