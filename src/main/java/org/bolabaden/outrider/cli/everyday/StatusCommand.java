package org.bolabaden.outrider.cli.everyday;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.inspect.IncidentsCommand;
import org.bolabaden.outrider.cli.terminal.AlternateScreen;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.cli.text.OverviewText;
import org.bolabaden.outrider.cli.text.StatusTable;
import org.bolabaden.outrider.core.report.api.json.OverviewJson;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.bolabaden.outrider.core.report.api.json.StatusJson;
import org.bolabaden.outrider.core.report.history.Incident;
import org.bolabaden.outrider.core.report.history.Uptime;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code outrider status} shows what the sidecar on this node sees and does. */
@Command(
        name = "status",
        description = "Shows the health of all services as this node sees it, with each problem and its fix.")
public final class StatusCommand extends JsonOutputBaseCommand {
    private static final long REFRESH_MS = 1_000;
    // Docker repeats a health check by itself, and ends one that takes long.
    private static final Duration MAX_LIVE = Duration.ofSeconds(2);

    @Parameters(
            arity = "0..1",
            paramLabel = "SERVICE",
            description = "Only this service, with its uptime and incidents")
    private @Nullable String service;

    @Option(names = "--all", description = "List every service with its backends")
    private boolean all;

    @Option(names = "--failed", description = "List the unhealthy services, with their backends")
    private boolean failed;

    @Option(
            names = {"-w", "--watch"},
            description = "Refresh continuously, problems first, until Ctrl-C")
    private boolean watch;

    @Option(
            names = "--live",
            description =
                    "Only check whether the sidecar itself works, for a container's HEALTHCHECK: exit code 0 or 1")
    private boolean live;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = terminal();
        SidecarClient client = sidecar();
        if (live) {
            return live(terminal, client);
        }
        if (watch && terminal.interactive() && !json()) {
            new StatusWatch(terminal, client, shown(client)).run();
        }
        int exit = show(client);
        if (watch) {
            BrokenPipeWatch.start();
        }
        while (watch) {
            Thread.sleep(REFRESH_MS);
            try {
                exit = show(client);
            } catch (IOException gone) {
                terminal.remark(gone.getMessage());
            }
        }
        return exit;
    }

    // Docker reserves exit code 2 of a health check, so every failure exits with 1 here.
    private int live(Terminal terminal, SidecarClient client) {
        try {
            JsonNode health = client.within(MAX_LIVE).get("/health/live");
            return tell(health, true, quiet -> {});
        } catch (IOException notLive) {
            terminal.remark(notLive.getMessage());
            return UNHEALTHY;
        }
    }

    private Predicate<ServiceJson.Service> shown(SidecarClient client) throws IOException {
        if (service == null) {
            return one -> !failed || StatusTable.hasFault(one);
        }
        String name = named(client, service).name();
        return one -> one.name().equals(name);
    }

    private static ServiceJson.Service named(SidecarClient client, String name) throws IOException {
        return client.get("/api/v1/services/" + SidecarClient.encode(name), ServiceJson.Service.class);
    }

    private int show(SidecarClient client, ServiceJson.Service one) throws IOException {
        StatusJson.Status status = client.get("/api/v1/status", StatusJson.Status.class);
        List<Uptime> uptime = IncidentsCommand.uptime(client, one.name());
        List<Incident> incidents =
                client.list("/api/v1/incidents?limit=5&about=" + SidecarClient.encode(one.name()), Incident.class);
        Optional<OverviewJson> hitBy = Optional.of(status.overview().takingDown(one.name()))
                .filter(own -> !own.causes().isEmpty());
        return tell(one, !one.serving().isEmpty() && hitBy.isEmpty(), wrapping(terminal -> {
            StatusTable.printIsolation(terminal, status.isolation());
            hitBy.ifPresent(own -> OverviewText.printCauses(terminal, own, Integer.MAX_VALUE));
            new StatusTable(status, List.of(one)).printServices(terminal);
            terminal.say("");
            uptime.stream().limit(1).map(OverviewText::uptime).forEach(terminal::say);
            OverviewText.printIncidents(terminal, incidents);
        }));
    }

    private int show(SidecarClient client) throws IOException {
        if (service != null) {
            return show(client, named(client, service));
        }
        JsonNode response = client.get("/api/v1/status");
        StatusJson.Status status = ApiJsonMapper.read(response, StatusJson.Status.class);

        boolean table = all || failed || watch;
        boolean brief = !table && status.isolation().isEmpty();
        List<ServiceJson.Service> services =
                json() ? List.of() : client.list("/api/v1/services?brief=" + brief, ServiceJson.Service.class);
        return tell(
                response,
                status.status().equals("ok"),
                table
                        ? wrapping(printer(new StatusTable(
                                status, services.stream().filter(shown(client)).toList())))
                        : fitting(new StatusSummaryPrinter(status, services)));
    }

    private Consumer<Terminal> printer(StatusTable table) {
        return failed ? table::printFailed : table::print;
    }

    /** Wraps long lines between words if the output is a terminal. */
    private static Consumer<Terminal> wrapping(Consumer<Terminal> printing) {
        return terminal -> {
            if (terminal.interactive()) {
                terminal.wrapped(printing, AlternateScreen.size().columns()).forEach(terminal::say);
            } else {
                printing.accept(terminal);
            }
        };
    }

    private static Consumer<Terminal> fitting(StatusSummaryPrinter status) {
        return terminal -> {
            if (terminal.interactive()) {
                status.lines(terminal, AlternateScreen.size()).forEach(terminal::say);
            } else {
                status.print(terminal);
            }
        };
    }

    /** Runs {@code status --watch} on a terminal, and redraws the whole window every second. */
    static final class StatusWatch {
        private static final long REFRESH_MS = 1_000;

        private final Terminal terminal;
        private final SidecarClient client;
        private final Predicate<ServiceJson.Service> filter;
        private volatile @Nullable StatusWatchFrame last;

        StatusWatch(Terminal terminal, SidecarClient client, Predicate<ServiceJson.Service> filter) {
            this.filter = filter;
            this.terminal = terminal;
            this.client = client;
        }

        /** Redraws the status until the thread is interrupted or the program ends. */
        void run() throws InterruptedException {
            try (AlternateScreen screen = new AlternateScreen(terminal)) {
                while (true) {
                    AlternateScreen.Size size = AlternateScreen.size();
                    List<String> lines = frame(client.noticing(slow -> show(screen, lines(size, slow), size)), size);
                    show(screen, lines, size);
                    Thread.sleep(REFRESH_MS);
                }
            }
        }

        private synchronized void show(AlternateScreen screen, List<String> lines, AlternateScreen.Size size) {
            screen.show(lines, size);
        }

        private List<String> frame(SidecarClient sidecar, AlternateScreen.Size size) {
            String failure = "";
            try {
                last = new StatusWatchFrame(
                        sidecar.get("/api/v1/status", StatusJson.Status.class),
                        sidecar.list("/api/v1/services", ServiceJson.Service.class).stream()
                                .filter(filter)
                                .toList(),
                        Instant.now());
            } catch (IOException failed) {
                failure = String.valueOf(failed.getMessage());
            }
            return lines(size, failure);
        }

        private List<String> lines(AlternateScreen.Size size, String failure) {
            StatusWatchFrame shown = last;
            return shown == null
                    ? terminal.wrapped(into -> into.say(terminal.bad(failure)), size.columns())
                    : shown.lines(terminal, size, failure, Instant.now());
        }
    }
}
