package org.bolabaden.outrider.cli.change;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.terminal.ProgressSpinner;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.cli.text.DrainText;
import org.bolabaden.outrider.report.api.json.DrainsJson;
import org.bolabaden.outrider.report.api.json.DrainsJson.Drain;
import org.bolabaden.outrider.report.api.json.ServiceJson;
import org.bolabaden.outrider.report.overview.RedeployAlertSuppression;
import org.bolabaden.outrider.support.observe.Traffic;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Replaces one container: drains it or holds its requests, runs the command, and waits for the new one. At the end it
 * undoes its drains, or prints how to undo them.
 */
final class Redeployment {
    /** The drain expires after this time, so that the container gets clients again even if this program is killed. */
    private static final String MAX_DRAIN = "30m";

    /**
     * The time for a drain to reach Traefik: Outrider writes the file at most every 2 s, and Traefik loads it at most
     * every 2 s.
     */
    private static final Duration TRAEFIK_FOLLOWS = Duration.ofSeconds(5);

    /** A few failed requests count only after six seconds, in which they may turn out to be a peer's checks. */
    private static final Duration TRAEFIK_COUNTS = Duration.ofSeconds(8);

    private static final Duration HAPROXY_COUNTS = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration COMMAND_ENDS = Duration.ofSeconds(10);

    private final Terminal terminal;
    private final SidecarClient sidecar;
    private final RedeployAffectedBackends target;
    private final ReplacedContainers containers;
    private final Options options;
    private final HeldRequests requests;
    private final ClosedSites closed;
    private final String name;
    private final List<String> drained = new ArrayList<>();

    private boolean begun;

    /**
     * The options of a redeployment.
     *
     * @param anyway whether to continue although some clients will find no backend
     * @param throughTraefik whether clients come through Traefik, by a file that Outrider writes
     * @param deadline how long to wait for the new container; its timeout also limits the wait for sessions to end
     * @param wrapped whether the installer's wrapper prints a container's log
     */
    record Options(boolean anyway, boolean throughTraefik, ReadinessDeadline deadline, boolean wrapped) {
        Duration timeout() {
            return deadline.timeout();
        }
    }

    /** Prepares the redeployment. Nothing is changed until {@link #run} is called. */
    Redeployment(
            Terminal terminal,
            SidecarClient sidecar,
            ReplacedContainers containers,
            Options options,
            HeldRequests requests,
            ClosedSites closed) {
        this.requests = requests;
        this.closed = closed;
        this.terminal = terminal;
        this.sidecar = sidecar;
        this.containers = containers;
        this.target = containers.target();
        this.options = options;
        this.name = String.join(", ", target.names());
    }

    /** Runs the redeployment and returns the exit code. */
    int run(List<String> command, String typed) throws Exception {
        try (CleanupShutdownHook shutdownHook = new CleanupShutdownHook()) {
            try {
                drain();
                return replace(command, typed);
            } catch (Exception failed) {
                // Clear the interrupt, which would close the connections that are still needed to talk to the sidecar.
                boolean interrupted = Thread.interrupted() || failed instanceof InterruptedException;
                requests.release();
                if (begun) {
                    printStillDrained("interrupted before the health of " + name + " was known");
                } else {
                    undrain();
                    terminal.say("interrupted; the container was not changed");
                }
                if (interrupted && shutdownHook.isStopRequested()) {
                    return BaseCommand.UNHEALTHY;
                }
                throw failed;
            } finally {
                // After Ctrl-C the program ends with this block.
                requests.close();
            }
        }
    }

    private void drain() throws Exception {
        Map<String, Drain> before = drains();
        List<String> alone = target.alone();
        closed.byOperator().forEach(site -> terminal.say(site + " is closed for maintenance, and stays closed"));
        for (ServiceJson.Backend backend : target.backends()) {
            String id = RedeployAffectedBackends.id(backend);
            if (target.leftOut().contains(id)) {
                continue;
            }
            if (before.containsKey(id)) {
                terminal.say(id + " is already drained, and stays drained");
            } else if (!alone.contains(backend.service())) {
                drain(id);
            }
        }
        if (!drained.isEmpty()) {
            terminal.say(name + " is drained on this node; clients go to " + String.join(", ", target.others()));
            ProgressSpinner.during(terminal, "waiting for open sessions to end", this::awaitEmpty);
        }
    }

    private void drain(String backend) throws IOException {
        try {
            JsonNode answer = sidecar.put(
                    path(backend),
                    JsonNodeFactory.instance
                            .objectNode()
                            .put("reason", RedeployAlertSuppression.REDEPLOY)
                            .put("for", MAX_DRAIN)
                            .put("move_primary", true));
            drained.add(backend);
            DrainText.warn(terminal, ApiJsonMapper.read(answer, Drain.class));
        } catch (SidecarClient.RefusedException refused) {
            if (!options.anyway() || !refused.isConflict()) {
                throw refused;
            }
            terminal.say(refused.getMessage() + "; continuing because of --anyway");
        }
    }

    private static String path(String backend) {
        return "/api/v1/drains/" + SidecarClient.encode(backend) + "?kind=backend";
    }

    private Map<String, Drain> drains() throws IOException {
        Map<String, Drain> all = new TreeMap<>();
        sidecar.list("/api/v1/drains", Drain.class).forEach(drain -> all.put(drain.target(), drain));
        return all;
    }

    private boolean awaitEmpty() throws IOException, InterruptedException {
        Deadline deadline = Deadline.after(options.timeout());
        List<Drain> busy = busy();
        while (!busy.isEmpty() && !deadline.hasPassed()) {
            Thread.sleep(POLL);
            busy = busy();
        }
        busy.forEach(drain -> terminal.say(drain.target() + ": " + DrainText.left(drain) + " after "
                + options.timeout().toSeconds() + " s; continuing"));
        if (options.throughTraefik()
                && target.services().stream()
                        .anyMatch(service -> service.section().equals("http"))) {
            Thread.sleep(TRAEFIK_FOLLOWS);
        }
        return busy.isEmpty();
    }

    private List<Drain> busy() throws IOException {
        Map<String, Drain> drains = drains();
        return drained.stream()
                .flatMap(id -> Optional.ofNullable(drains.get(id)).stream())
                .filter(drain -> !DrainText.isOut(drain))
                .toList();
    }

    private int replace(List<String> command, String typed) throws Exception {
        RedeployFailedRequestsCheck requestsCheck = RedeployFailedRequestsCheck.fromNow(sidecar, target);
        ReadinessWait readiness = new ReadinessWait(
                sidecar, target, containers, new RedeploySmokeCheck(sidecar, target), requests.areHeld());
        Optional<String> goodImage = containers
                .image()
                .filter(_ -> target.leftOut().isEmpty() && closed.byBadRelease().isEmpty());
        requests.hold(options.anyway());
        terminal.say("$ " + typed);
        Process process = new ProcessBuilder(command).inheritIO().start();
        begun = true;
        int exit = exit(process);
        if (exit != 0) {
            terminal.say(terminal.bad("the command failed with exit code " + exit));
        }

        Optional<Duration> failedAfter = ProgressSpinner.during(
                terminal, "waiting until " + name + " answers", () -> readiness.failsAfter(options.deadline()));
        drained.addAll(target.leftOut());
        if (failedAfter.isEmpty()) {
            undrain();
            reopen();
            boolean wasOut = !drained.isEmpty() || !closed.byBadRelease().isEmpty();
            terminal.say(terminal.good(name + " answers" + (wasOut ? ", and is back" : "")));
            requests.release();
            boolean judged = requests.protectedAll() && target.names().stream().noneMatch(closed::includes);
            return judged && haveFailed(requestsCheck) && exit == 0 ? BaseCommand.UNHEALTHY : exit;
        }
        terminal.say(terminal.bad(
                name + " does not answer after " + failedAfter.get().toSeconds() + " s: " + readiness.fault()));
        keepOut();
        List<String> closedSites = keepClosed();
        requests.release();
        Optional<String> container = containers.newest();
        if (container.isPresent()) {
            new ContainerLog(terminal, options.wrapped()).print(container.get());
        }
        terminal.say("to roll back, undo your change"
                + goodImage.map(image -> " (the image was " + image + ")").orElse("")
                + (drained.isEmpty() && closedSites.isEmpty() ? ", and run: " + typed : ", and repeat this command"));
        return exit == 0 ? BaseCommand.UNHEALTHY : exit;
    }

    /** Gives the held sites the maintenance page until a good release, and returns all that have it for a bad one. */
    private List<String> keepClosed() throws IOException {
        for (String site : requests.toClose()) {
            try {
                // A site's paths close with it.
                if (!drains().containsKey(site)) {
                    sidecar.put(
                            sitePath(site),
                            JsonNodeFactory.instance
                                    .objectNode()
                                    .put("reason", DrainsLeftByFailedRedeploys.reason(target.name()))
                                    .put("force", true));
                }
            } catch (SidecarClient.RefusedException refused) {
                terminal.say(String.valueOf(refused.getMessage()));
            }
        }
        Map<String, Drain> drains = drains();
        List<String> sites = ClosedSites.among(target.names(), List.copyOf(drains.values())).byBadRelease().stream()
                .flatMap(service -> Stream.ofNullable(drains.get(service)).flatMap(drain -> drain.closes().stream()))
                .map(DrainsJson.ClosedSite::site)
                .distinct()
                .toList();
        if (!sites.isEmpty()) {
            terminal.say("clients get the maintenance page; to send them to the container anyway: "
                    + undrainCommands(sites));
        }
        return sites;
    }

    /** A site's other names open with it, so each is looked up anew. */
    private void reopen() throws IOException {
        for (String site : closed.byBadRelease()) {
            if (drains().containsKey(site)) {
                sidecar.delete(sitePath(site));
            }
        }
    }

    private static String sitePath(String site) {
        return "/api/v1/drains/" + SidecarClient.encode(site) + "?kind=service";
    }

    /** Takes the end off the drains, since a broken release is no better in half an hour. */
    private void keepOut() throws IOException {
        if (drained.isEmpty()) {
            return;
        }
        try {
            for (String id : drained) {
                sidecar.put(
                        path(id),
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("reason", DrainsLeftByFailedRedeploys.reason(target.name())));
            }
            terminal.say("it stays drained on this node; to send it traffic anyway: " + undrainCommands(drained));
        } catch (SidecarClient.RefusedException refused) {
            printStillDrained(String.valueOf(refused.getMessage()));
        }
    }

    /** The new container's first clients count too. */
    private boolean haveFailed(RedeployFailedRequestsCheck requestsCheck) throws Exception {
        if (requestsCheck.before().isEmpty()) {
            terminal.say("no proxy of this node counts the requests for " + name
                    + ", so Outrider cannot tell whether any failed");
            return false;
        }
        Optional<Traffic> failed = ProgressSpinner.during(terminal, "watching the first requests for errors", () -> {
            Thread.sleep(options.throughTraefik() ? TRAEFIK_COUNTS : HAPROXY_COUNTS);
            return requestsCheck.failed();
        });
        failed.ifPresent(traffic ->
                terminal.say(terminal.bad(traffic.errors() + " of " + traffic.requests() + " requests for " + name
                        + " failed on this node meanwhile; read the new container's log, and 'outrider events'")));
        return failed.isPresent();
    }

    /**
     * Waits for the command. Ctrl-C reaches the command too, so it gets time to clean up and to print before Outrider
     * does.
     */
    private static int exit(Process process) throws InterruptedException {
        try {
            return process.waitFor();
        } catch (InterruptedException stopped) {
            if (!process.waitFor(COMMAND_ENDS.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroy();
            }
            throw stopped;
        }
    }

    private void undrain() throws IOException {
        for (String id : drained) {
            try {
                sidecar.delete(path(id));
            } catch (SidecarClient.RefusedException over) {
                terminal.say(String.valueOf(over.getMessage()));
            }
        }
    }

    private void printStillDrained(String why) {
        terminal.say(terminal.bad(why));
        if (!drained.isEmpty()) {
            terminal.say("it stays drained on this node for at most " + MAX_DRAIN + "; once it is healthy, run: "
                    + undrainCommands(drained));
        }
    }

    private static String undrainCommands(List<String> targets) {
        return targets.stream().map(target -> "outrider undrain " + target).collect(Collectors.joining("; "));
    }
}
