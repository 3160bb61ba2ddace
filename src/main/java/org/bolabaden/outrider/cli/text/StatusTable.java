package org.bolabaden.outrider.cli.text;

import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.health.verdicts.SuspectedPartition;
import org.bolabaden.outrider.core.report.api.json.ServiceJson.Backend;
import org.bolabaden.outrider.core.report.api.json.ServiceJson.Service;
import org.bolabaden.outrider.core.report.api.json.StatusJson;
import org.bolabaden.outrider.support.observe.Traffic;

/** Prints the status as a table, with one line for each backend under its service. */
public final class StatusTable {
    public static final int MAX_CAUSES = 10;
    private static final String HEADING = "SERVICE, BACKEND";

    private final StatusJson.Status status;
    private final List<Service> services;
    private final String row;

    public StatusTable(StatusJson.Status status, List<Service> services) {
        this.status = status;
        this.services = services.stream()
                .sorted(Comparator.comparingInt(one -> one.serving().isEmpty() ? 0 : hasFault(one) ? 1 : 2))
                .toList();
        int widest = services.stream()
                .flatMap(one -> one.backends().stream().map(backend -> name(one, backend)))
                .mapToInt(String::length)
                .reduce(HEADING.length(), Math::max);
        row = "%-" + widest + "s  %-10s %-5s %6s %9s %4s  %s";
    }

    /**
     * Returns the services that are down, then those with a fault, then the rest, each group in the registry's order.
     */
    public List<Service> services() {
        return services;
    }

    public static boolean hasFault(Service service) {
        return service.serving().isEmpty()
                || service.panic().isPresent()
                || service.backends().stream().anyMatch(StatusTable::isFaulty);
    }

    private static boolean isFaulty(Backend backend) {
        return (!backend.up() || isFailing(backend))
                && !StatusJson.isAbsent(backend)
                && backend.muted().isEmpty();
    }

    public void print(Terminal terminal) {
        printWithoutNotes(terminal);
        printActions(terminal, Integer.MAX_VALUE);
        printNotes(terminal);
    }

    /** Leaves out the notes on names that are not verified, since those have not failed. */
    public void printFailed(Terminal terminal) {
        printWithoutNotes(terminal);
        OverviewText.printNotes(terminal, status.overview(), false);
    }

    private void printWithoutNotes(Terminal terminal) {
        printHead(terminal, Integer.MAX_VALUE);
        if (!services.isEmpty()) {
            terminal.say("");
            printServices(terminal);
        }
    }

    /** Prints what Outrider does to at most that many hand-written backends, those with the fewest actions first. */
    public void printActions(Terminal terminal, int max) {
        List<Service> handWritten = services.stream()
                .filter(service -> service.actions().isPresent())
                .sorted(Comparator.comparingInt(
                        service -> service.actions().orElseThrow().allowed().size()))
                .toList();
        if (handWritten.isEmpty()) {
            return;
        }
        terminal.say(
                status.haproxy().observed().orElse(false)
                        ? "Actions in HAProxy, if this were no dry run:"
                        : "Actions in HAProxy:");
        handWritten.stream()
                .limit(max)
                .forEach(service -> terminal.say("  " + service.name() + ": "
                        + service.actions().orElseThrow().summary()));
        if (handWritten.size() > max) {
            terminal.say(terminal.faint("  and " + (handWritten.size() - max) + " more in 'outrider status --all'"));
        }
        if (handWritten.getFirst().actions().orElseThrow().allowed().isEmpty()) {
            terminal.say(
                    terminal.faint(
                            "  To opt in, write 'actions: {mark_down: on, weights: on, eject: on}' for the backend in services.yaml."));
        }
    }

    /** Prints the notes of the overview, which stand apart from its headline. */
    public void printNotes(Terminal terminal) {
        OverviewText.printNotes(terminal, status.overview(), true);
    }

    public void printServices(Terminal terminal) {
        printHeadings(terminal);
        services.forEach(service -> printService(terminal, service));
    }

    public void printHeadings(Terminal terminal) {
        terminal.say(terminal.faint(row.formatted(HEADING, "HEALTH", "STATE", "WEIGHT", "LATENCY", "FOR", "WHY")));
    }

    /** Prints the overview's headline, the state of the node, and at most the given number of causes. */
    public void printHead(Terminal terminal, int causes) {
        OverviewText.printHeadline(terminal, status.overview());
        PrintWriter out = terminal.out();
        StatusJson.RegistryStatus registry = status.registry();
        out.printf(
                "%s  %s  config %s  haproxy %s  services %s  backends %s%s%n",
                terminal.strong(status.node()),
                status.status().equals("ok") ? terminal.good("ok") : terminal.bad("degraded"),
                registry.version(),
                haproxy(terminal, status.haproxy()),
                count(status.services()),
                count(status.backends()),
                status.peers()
                        .map(peers -> "  peers "
                                + (peers.healthy() == peers.total() ? count(peers) : terminal.bad(count(peers))))
                        .orElse(""));

        registry.commit()
                .ifPresent(commit -> out.println(terminal.faint("commit " + commit + " of branch "
                        + registry.branch().orElse("") + ", fetched "
                        + registry.fetchedAt().map(Instant::toString).orElse("never"))));
        status.haproxy().steered().ifPresent(managed -> out.println(managed(managed, Math.max(causes, MAX_CAUSES))));
        status.drains().forEach(drain -> out.println(terminal.strong(DrainText.sentence(drain))));
        status.outputs().stream()
                .filter(output -> output.state().equals("live"))
                .forEach(output -> output.reason().ifPresent(note -> out.println(output.output() + ": " + note)));
        OverviewText.printCauses(terminal, status.overview(), causes);
    }

    /** Prints a warning if the node seems to be cut off from the network. */
    public static void printIsolation(Terminal terminal, Optional<SuspectedPartition> isolation) {
        isolation.ifPresent(partition -> terminal.say(
                terminal.bad("this node seems isolated since " + partition.since() + ": " + partition.reason())));
    }

    private static String haproxy(Terminal terminal, StatusJson.HaproxyStatus haproxy) {
        if (!haproxy.configured()) {
            return terminal.faint("none");
        }
        return haproxy.up()
                ? terminal.good(
                        haproxy.version().orElse("") + " pid " + haproxy.pid().orElse(0L))
                : terminal.bad("does not answer");
    }

    private String managed(Map<String, String> backends, int max) {
        return (status.haproxy().observed().orElse(false) ? "Observed" : "Managed") + " in HAProxy: "
                + backends.entrySet().stream()
                        .limit(max)
                        .map(one -> one.getKey()
                                + (one.getKey().equals(one.getValue()) ? "" : " (backend " + one.getValue() + ")"))
                        .collect(Collectors.joining(", "))
                + (backends.size() > max ? " and " + (backends.size() - max) + " more" : "");
    }

    private static String count(StatusJson.Counts counts) {
        return counts.healthy() + "/" + counts.total();
    }

    /** Prints a service, and a line for each of its backends. */
    public void printService(Terminal terminal, Service service) {
        String name = service.name() + service.port().map(port -> ":" + port).orElse("");
        terminal.say((service.serving().isEmpty() ? terminal.bad(name + down(service)) : terminal.strong(name))
                + traffic(service));
        printNotes(
                terminal,
                service.panic(),
                service.muted(),
                status.haproxy().observed().orElse(false));
        service.discovered().ifPresent(route -> terminal.say(terminal.faint("  " + DiscoveredRouteText.origin(route))));
        RedisPrimaryText.summary(terminal, service);
        service.backends().forEach(backend -> {
            boolean unseen = status.isolation().isPresent() && !backend.local();
            String line = row.formatted(
                    name(service, backend),
                    unseen
                            ? "unknown"
                            : backend.out().isPresent() ? "out" : isFailing(backend) ? "failing" : health(backend),
                    backend.state(),
                    backend.weight(),
                    latency(service, backend)
                            .map(millis -> "%.1f ms".formatted(millis))
                            .orElse("-"),
                    since(backend),
                    reason(backend));
            terminal.say(unseen ? line : coloured(terminal, backend, line));
            printContainers(terminal, backend);
        });
    }

    /** Prints a line for each container of the backend, with the command for its log. */
    private static void printContainers(Terminal terminal, Backend backend) {
        backend.containers()
                .orElse(List.of())
                .forEach(one -> terminal.say(terminal.faint("      %s (%s) on %s: %s"
                        .formatted(one.name(), one.image().orElse("not running"), backend.node(), one.logs()))));
    }

    private static boolean isFailing(Backend backend) {
        return backend.up() && backend.failing().isPresent();
    }

    /**
     * The check of a container behind Traefik mostly asks only a port or its node, so its time does not stand in for
     * the responses'.
     */
    private static Optional<Double> latency(Service service, Backend backend) {
        return backend.responseMs()
                .or(() -> backend.lastCheck()
                        .filter(_ -> service.discovered().isEmpty())
                        .map(check -> check.totalMs()));
    }

    private static String name(Service service, Backend backend) {
        return (backend.serving() ? "  → " : "    ")
                + backend.backend()
                + backend.server().map(server -> " (" + server + ")").orElse("")
                + (backend.local() ? " (local)" : "")
                + (RedisPrimaryText.isPrimary(service, backend.backend()) ? " (primary)" : "");
    }

    private static String traffic(Service service) {
        return service.traffic()
                .filter(counted -> !counted.equals(Traffic.NONE))
                .map(counted -> "  %d requests and %d errors in the last minute, %d sessions"
                        .formatted(counted.requests(), counted.errors(), counted.sessions()))
                .orElse("");
    }

    private static String coloured(Terminal terminal, Backend backend, String row) {
        if (StatusJson.isAbsent(backend)) {
            return terminal.faint(row);
        }
        return isFaulty(backend) ? terminal.bad(row) : backend.serving() ? terminal.good(row) : row;
    }

    /** Returns the end of a sentence that says that the service is down, and why. */
    public static String down(Service service) {
        return " is down: " + (service.healthy() == 0 ? "no healthy backend" : "no backend takes new sessions");
    }

    /** Prints a line if the service is in panic mode, and another if its events are muted. */
    public static void printNotes(Terminal terminal, Optional<String> panic, Optional<String> muted, boolean dryRun) {
        String effect = dryRun
                ? "Outrider would take no backend out"
                : "health checks are ignored, so backends that are down get sessions too";
        panic.ifPresent(why -> terminal.say(terminal.bad("  panic: " + why + "; " + effect)));
        muted.ifPresent(why -> terminal.say(terminal.faint("  events muted: " + why)));
    }

    /**
     * Returns the reason for a backend's state. If the proxy has taken the backend out, that overrides Outrider's
     * verdict.
     */
    private static String reason(Backend backend) {
        return backend.out()
                .map(proxy -> proxy.reason() + "; by this node's health checks it is " + health(backend))
                .orElseGet(
                        () -> backend.failing().filter(_ -> backend.up()).orElse(backend.reason()) + special(backend));
    }

    /** Returns the plan's reason if the backend's state or weight differs from what its verdict alone would give. */
    private static String special(Backend backend) {
        if (backend.withheld().isPresent()) {
            return "; "
                    + (backend.up() && !isFailing(backend)
                            ? backend.planReason()
                            : backend.withheld().get());
        }
        if (backend.planReason().equals(backend.status() + ": " + backend.reason())) {
            return "";
        }
        boolean ready = backend.state().equals("ready");
        boolean whole = backend.share().isEmpty() && (backend.weight() > 0 || backend.fullWeight() == 0);
        return backend.up() == ready && (!ready || whole) ? "" : "; " + backend.planReason();
    }

    /** Returns the backend's status for a reader. The API calls a flapping backend {@code held}. */
    public static String health(Backend backend) {
        return backend.status().equals("held") ? "flapping" : backend.status();
    }

    /** Returns how long the backend has had its current status. */
    public static String since(Backend backend) {
        return backend.since()
                .map(since -> OverviewText.duration(Duration.between(since, Instant.now())))
                .orElse("-");
    }
}
