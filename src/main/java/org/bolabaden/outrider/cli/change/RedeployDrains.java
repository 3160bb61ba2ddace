package org.bolabaden.outrider.cli.change;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.terminal.ProgressSpinner;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.cli.text.DrainText;
import org.bolabaden.outrider.core.health.drain.DrainPurpose;
import org.bolabaden.outrider.core.health.drain.FailedRelease;
import org.bolabaden.outrider.core.report.api.json.DrainsJson.Drain;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.bolabaden.outrider.support.time.Deadline;

/** The drains of one redeployment: those of the copies that other nodes stand in for, and those that keep a failed release out. */
final class RedeployDrains {

    /** The drain expires after this time, so that the container gets clients again even if this program is killed. */
    private static final String MAX_DRAIN = "30m";
    /**
     * The time for a drain to reach Traefik: Outrider writes the file at most every 2 s, and Traefik loads it at most
     * every 2 s.
     */
    private static final Duration TRAEFIK_FOLLOWS = Duration.ofSeconds(5);

    private final Terminal terminal;
    private final SidecarClient sidecar;
    private final RedeployAffectedBackends target;
    private final ClosedSites closed;
    private final List<String> drained = new ArrayList<>();
    private final List<String> keptOut = new ArrayList<>();
    private final List<String> inUse = new ArrayList<>();

    RedeployDrains(Terminal terminal, SidecarClient sidecar, RedeployAffectedBackends target, ClosedSites closed) {
        this.terminal = terminal;
        this.sidecar = sidecar;
        this.target = target;
        this.closed = closed;
    }

    /** Drains the copies of those services, waits for their sessions to end, and returns the services that still have some. */
    List<String> drain(Set<String> services, Redeployment.Options options) throws Exception {
        Map<String, Drain> before = drains();
        closed.byOperator()
                .forEach(site ->
                        terminal.say(target.titles(List.of(site)) + " is closed for maintenance, and stays closed"));
        for (ServiceJson.Backend backend : target.backends()) {
            String id = RedeployAffectedBackends.id(backend);
            if (target.leftOut().contains(id)) {
                continue;
            }
            if (before.containsKey(id)) {
                terminal.say(id + " is already drained, and stays drained");
            } else if (services.contains(backend.service())) {
                drain(id, options.anyway());
            }
        }
        if (!drained.isEmpty()) {
            terminal.say(target.titles(services()) + " is drained on this node; clients go to "
                    + String.join(", ", target.others()));
            inUse.addAll(
                    ProgressSpinner.during(terminal, "waiting for open sessions to end", () -> awaitEmpty(options)));
        }
        return inUse.stream()
                .map(DrainsLeftByFailedRedeploys::service)
                .distinct()
                .toList();
    }

    private void drain(String backend, boolean anyway) throws IOException {
        try {
            JsonNode answer = sidecar.put(
                    path(backend),
                    because(DrainPurpose.REDEPLOY).put("for", MAX_DRAIN).put("move_primary", true));
            drained.add(backend);
            DrainText.warn(terminal, ApiJsonMapper.read(answer, Drain.class));
        } catch (SidecarClient.RefusedException refused) {
            if (!anyway || !refused.isConflict()) {
                throw refused;
            }
            inUse.add(backend);
            terminal.say(refused.getMessage() + "; continuing because of --anyway");
        }
    }

    private static ObjectNode because(DrainPurpose purpose) {
        return JsonNodeFactory.instance
                .objectNode()
                .putRawValue("purpose", new RawValue(JsonRecordCodec.text(purpose)));
    }

    private static String path(String backend) {
        return "/api/v1/drains/" + SidecarClient.encode(backend) + "?kind=backend";
    }

    private static String sitePath(String site) {
        return "/api/v1/drains/" + SidecarClient.encode(site) + "?kind=service";
    }

    private Map<String, Drain> drains() throws IOException {
        Map<String, Drain> all = new TreeMap<>();
        sidecar.list("/api/v1/drains", Drain.class).forEach(drain -> all.put(drain.target(), drain));
        return all;
    }

    private List<String> awaitEmpty(Redeployment.Options options) throws IOException, InterruptedException {
        Duration timeout = options.deadline().timeout();
        Deadline deadline = Deadline.after(timeout);
        List<Drain> busy = busy();
        while (!busy.isEmpty() && !deadline.hasPassed()) {
            Thread.sleep(ReadinessWait.POLL);
            busy = busy();
        }
        busy.forEach(drain -> terminal.say(
                drain.target() + ": " + DrainText.left(drain) + " after " + timeout.toSeconds() + " s; continuing"));
        if (options.throughTraefik()
                && target.services().stream()
                        .anyMatch(service -> service.section().equals("http"))) {
            Thread.sleep(TRAEFIK_FOLLOWS);
        }
        return busy.stream().map(Drain::target).toList();
    }

    private List<Drain> busy() throws IOException {
        Map<String, Drain> drains = drains();
        return drained.stream()
                .flatMap(id -> Optional.ofNullable(drains.get(id)).stream())
                .filter(drain -> !DrainText.isOut(drain))
                .toList();
    }

    /** Takes over the drains of an earlier redeployment, once the command has run. */
    void adoptLeftOut() {
        drained.addAll(target.leftOut());
    }

    /** Returns the services that have a drained copy. */
    Set<String> services() {
        return drained.stream().map(DrainsLeftByFailedRedeploys::service).collect(Collectors.toSet());
    }

    /** Returns true if a copy or a site was out, and is not kept so. */
    boolean wasOut() {
        return !drained.isEmpty() || !closed.byBadRelease().isEmpty();
    }

    /** Gives the copies their clients again. */
    void undrain() throws IOException {
        for (String id : drained) {
            try {
                sidecar.delete(path(id));
            } catch (SidecarClient.RefusedException over) {
                terminal.say(String.valueOf(over.getMessage()));
            }
        }
    }

    /** Opens the sites that an earlier release has closed. A site's other names may open with it, so each is looked up anew. */
    void reopen() throws IOException {
        for (String site : closed.byBadRelease()) {
            if (!keptOut.contains(site) && drains().containsKey(site)) {
                sidecar.delete(sitePath(site));
            }
        }
    }

    /**
     * Keeps clients from these services' containers. The drains have no end, since a broken release is no better in half an hour.
     *
     * @param held the services that get the maintenance page
     */
    void keepOut(ReadinessWait.Failure failure, List<String> held) throws IOException {
        DrainPurpose reason = DrainPurpose.of(new FailedRelease(target.name(), failure.fault()));
        List<String> copies = drained.stream()
                .filter(id -> failure.services().contains(DrainsLeftByFailedRedeploys.service(id)))
                .toList();
        List<String> sites = Stream.concat(held.stream(), closed.byBadRelease().stream())
                .filter(failure.services()::contains)
                .toList();
        drained.removeAll(copies);
        keptOut.addAll(copies);
        keptOut.addAll(sites);
        for (String id : copies) {
            tryPut(path(id), because(reason));
        }
        Map<String, Drain> before = drains();
        for (String site : sites) {
            if (!before.containsKey(site)) {
                tryPut(sitePath(site), because(reason).put("force", true));
            }
        }
        if (!copies.isEmpty()) {
            terminal.say("it stays drained on this node; to send it traffic anyway: " + undrainCommands(copies));
        }
        if (!sites.isEmpty()) {
            terminal.say("clients get the maintenance page until a container serves; to send them to this one anyway: "
                    + undrainCommands(sites));
        }
    }

    private void tryPut(String path, JsonNode drain) throws IOException {
        try {
            sidecar.put(path, drain);
        } catch (SidecarClient.RefusedException refused) {
            terminal.say(String.valueOf(refused.getMessage()));
        }
    }

    /** Returns true if a failed release is kept from its clients. */
    boolean keepsAnyOut() {
        return !keptOut.isEmpty();
    }

    void printStillDrained() {
        if (!drained.isEmpty()) {
            terminal.say("it stays drained on this node for at most " + MAX_DRAIN + "; once it is healthy, run: "
                    + undrainCommands(drained));
        }
    }

    private static String undrainCommands(List<String> targets) {
        return targets.stream().map(target -> "outrider undrain " + target).collect(Collectors.joining("; "));
    }
}
