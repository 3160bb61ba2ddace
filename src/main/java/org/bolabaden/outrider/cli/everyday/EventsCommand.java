package org.bolabaden.outrider.cli.everyday;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code outrider events} prints recent events, and with {@code --follow} new ones as they occur. */
@Command(
        name = "events",
        description = "Prints the recent events of this node: as text on a terminal, otherwise as JSON lines.")
public final class EventsCommand extends JsonOutputBaseCommand {
    private static final int USUAL = 200;
    private static final int ALL = 1_000;

    @Option(
            names = {"-f", "--follow"},
            description = "Stream new events, even across a restart of the sidecar, until Ctrl-C")
    private boolean follow;

    @Option(names = "--level", paramLabel = "LEVEL", description = "Only this level and above: info, warn or error")
    private Level level = Level.info;

    @Option(names = "--service", paramLabel = "SERVICE", description = "Only this service; may be repeated")
    private List<String> services = List.of();

    @Option(names = "--event", paramLabel = "EVENT", description = "Only this event; may be repeated")
    private List<String> names = List.of();

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Start time: 10m, 2h, or a time such as 2026-11-28T10:00:00Z")
    private @Nullable String since;

    /** The values of {@code --level}, in lower case as the user types them. */
    enum Level {
        info,
        warn,
        error
    }

    @Override
    public Integer call() throws Exception {
        Terminal terminal = terminal();
        EventFilter filter = new EventFilter(
                level.name(),
                new HashSet<>(services),
                new HashSet<>(names),
                Optional.ofNullable(since).map(this::since));
        EventFeed feed = new EventFeed(
                sidecar(),
                event -> {
                    if (filter.shows(event)) {
                        boolean text = terminal.interactive() && !json();
                        terminal.say(text ? line(terminal, event) : event);
                    }
                },
                terminal::remark);
        feed.recent(filter.isNarrow() ? ALL : USUAL);
        if (follow) {
            BrokenPipeWatch.start();
            feed.follow();
        }
        return FINE;
    }

    private static String line(Terminal terminal, JsonNode event) {
        String name = event.path("event").asText();
        String subject =
                event.path("service").asText() + " " + event.path("backend").asText();
        return "%s  %s  %s  %s"
                .formatted(
                        terminal.faint(event.path("ts").asText()),
                        event.path("level").asText().equals("info") ? name : terminal.bad(name),
                        subject.strip(),
                        event.path("reason").asText());
    }
}
