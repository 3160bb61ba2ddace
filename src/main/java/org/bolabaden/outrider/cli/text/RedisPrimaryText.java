package org.bolabaden.outrider.cli.text;

import java.io.PrintWriter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.health.sentinel.decision.SavedPrimary;
import org.bolabaden.outrider.core.report.api.json.PrimaryJson;
import org.bolabaden.outrider.core.report.api.json.ServiceJson.Service;

/** Prints the state of a service's primary as text. */
public final class RedisPrimaryText {
    private RedisPrimaryText() {}

    /** Returns whether the backend is the primary of the service. */
    static boolean isPrimary(Service service, String backend) {
        return service.primary()
                .flatMap(PrimaryJson.Primary::backend)
                .filter(backend::equals)
                .isPresent();
    }

    /** Returns true if the service uses one backend although services.yaml names no primary. */
    public static boolean isByDefault(Service service) {
        return service.primary()
                .filter(primary -> primary.source().equals(SavedPrimary.BY_DEFAULT))
                .isPresent();
    }

    /** Returns which backend a service uses by default, and the lines that change that. */
    public static Optional<String> defaultChoice(Service service) {
        return service.primary()
                .filter(_ -> isByDefault(service))
                .flatMap(primary -> primary.backend().map(backend -> "uses " + backend + ": " + primary.proof()));
    }

    /** Prints why a service has no primary, or which backend it uses by default. */
    static void summary(Terminal terminal, Service service) {
        defaultChoice(service).ifPresent(choice -> terminal.say(terminal.faint("  " + choice)));
        service.primary()
                .filter(primary -> !primary.state().equals("offered"))
                .ifPresent(
                        primary -> terminal.say(terminal.bad("  primary " + primary.state() + ": " + primary.proof())));
    }

    /** Prints the primary, the evidence for it, the responses of Sentinels and servers, and the last failover. */
    public static void explain(Terminal terminal, Service service) {
        service.primary().ifPresent(primary -> explain(terminal, primary));
        List<PrimaryJson.Failover> failovers = service.failovers().orElse(List.of());
        if (!failovers.isEmpty()) {
            timeline(terminal, failovers.getLast());
        }
    }

    public static void explain(Terminal terminal, PrimaryJson.Primary primary) {
        PrintWriter out = terminal.out();
        out.println(primary.backend()
                .map(backend -> terminal.strong("the primary is " + backend
                        + primary.since()
                                .map(since -> " since " + since.truncatedTo(ChronoUnit.SECONDS))
                                .orElse("") + epoch(primary.epoch())))
                .orElseGet(() -> terminal.bad("no backend is confirmed as the primary (" + primary.state() + ")")));
        out.println("    " + primary.proof());
        primary.sentinels().forEach(sentinel -> out.println(sentinel(terminal, sentinel)));
        primary.servers().forEach(server -> out.println(server(terminal, server)));
        if (primary.minReplicas()
                .filter(minReplicas -> minReplicas.toWrite() == 0)
                .isPresent()) {
            out.println("    min-replicas-to-write is 0: a partitioned primary accepts writes that will be lost");
        }
    }

    private static String epoch(Optional<Long> epoch) {
        return epoch.map(number -> ", epoch " + number).orElse("");
    }

    private static String sentinel(Terminal terminal, PrimaryJson.Sentinel sentinel) {
        String line = "    sentinel " + sentinel.address() + (sentinel.up() ? "" : " does not answer")
                + sentinel.names().map(named -> " names " + named).orElse("")
                + sentinel.epoch().map(number -> " at epoch " + number).orElse("")
                + (sentinel.tilt() ? "; in TILT mode" : "")
                + sentinel.reason().map(why -> "; " + why).orElse("");
        return sentinel.up() ? terminal.faint(line) : terminal.bad(line);
    }

    private static String server(Terminal terminal, PrimaryJson.Server server) {
        String line = "    " + server.backend()
                + (server.up() ? " says " : " does not answer; it was ")
                + server.role()
                + server.of().map(primary -> " of " + primary).orElse("")
                + server.reason().map(why -> "; " + why).orElse("");
        return server.up() ? terminal.faint(line) : terminal.bad(line);
    }

    /** Prints the steps of a failover, each with the time since the first step. */
    public static void timeline(Terminal terminal, PrimaryJson.Failover failover) {
        terminal.say("failover " + failover.from().orElse("no primary") + " → "
                + failover.to().orElse("no primary yet") + epoch(failover.epoch()));
        failover.steps()
                .forEach(step -> terminal.out()
                        .printf(
                                "  %8s ms  %-13s %s%n",
                                "+" + step.afterMs(), step.step(), terminal.faint(step.at() + "  " + step.detail())));
    }
}
