package org.bolabaden.outrider.cli.inspect;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.offline.BackendHealthSnapshot;
import org.bolabaden.outrider.cli.offline.CurrentDrainsLoader;
import org.bolabaden.outrider.cli.offline.LoadedConfiguration;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.cli.text.StatusTable;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.DrainTargetParser;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.sentinel.replies.MinReplicas;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.report.api.json.PrimaryJson;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.bolabaden.outrider.features.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.features.fleet.routing.RoutingFromSavedState;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code outrider simulate --down node1} shows the plan that this node would make if nodes or backends were down.
 * Nothing is changed.
 */
@Command(
        name = "simulate",
        description =
                "Shows which backends would serve each service on this node if others were down. Changes nothing.")
public final class SimulateOutageCommand extends JsonOutputBaseCommand {
    @Option(
            names = "--down",
            required = true,
            split = ",",
            paramLabel = "NODE|SERVICE/BACKEND",
            description = "The nodes or backends that are down; repeat it, or separate them by commas")
    private List<String> down = List.of();

    @Override
    public Integer call() throws Exception {
        if (down.isEmpty() || down.stream().anyMatch(String::isBlank)) {
            throw misused("--down is empty, expected nodes or backends such as --down node1,redis-main/node2:6379");
        }
        LoadedConfiguration configured = LoadedConfiguration.load(files(), terminal()::remark);
        Registry registry = withoutPrivateSites(configured.registry());
        List<BackendId> dead = new ArrayList<>();
        for (String target : down) {
            dead.addAll(find(registry, target.strip()));
        }
        SidecarClient sidecar = new SidecarClient(configured.settings());
        BackendHealthSnapshot snapshot = BackendHealthSnapshot.ask(sidecar, registry);
        Drains drains = CurrentDrainsLoader.ask(sidecar, configured.settings());
        Map<BackendId, BackendVerdict> verdicts = new HashMap<>(snapshot.verdicts());
        dead.forEach(
                id -> verdicts.put(id, BackendHealthSnapshot.verdict(BackendVerdict.Status.DOWN, "simulated as down")));
        Plan now = snapshot.plan(configured.settings(), registry, drains);
        Plan then = BackendHealthSnapshot.plan(configured.settings(), withOpenTurns(registry), verdicts, drains);
        if (!json() && !snapshot.fromSidecar()) {
            terminal().remark("no sidecar runs here, so all other backends count as healthy");
        }
        Set<ServiceName> readOnly = unmet(sidecar, registry, verdicts);
        FleetExposure exposure = RoutingFromSavedState.exposure(configured.settings(), registry);
        Set<ServiceName> onlyPrivate = then.services().values().stream()
                .filter(service -> exposure.isLostToPublicNodes(
                        service.service(),
                        service.servers().stream()
                                .filter(ServerPlan::serving)
                                .map(ServerPlan::backend)
                                .toList()))
                .map(service -> service.service().name())
                .collect(Collectors.toSet());
        return tell(
                json(now, then, readOnly, onlyPrivate),
                readOnly.isEmpty()
                        && onlyPrivate.isEmpty()
                        && then.services().keySet().stream()
                                .noneMatch(name -> serving(then, name).isEmpty()),
                terminal -> then.services().forEach((name, service) -> {
                    print(terminal, service, serving(then, name), serving(now, name));
                    if (onlyPrivate.contains(name)) {
                        terminal.say(terminal.bad("  down at public nodes: only a private copy would serve"));
                    }
                    if (readOnly.contains(name)) {
                        terminal.say(terminal.bad(
                                "  down: it would refuse writes, with fewer replicas than min-replicas-to-write"));
                    }
                }));
    }

    private static Registry withoutPrivateSites(Registry registry) {
        Map<ServiceName, Service> all = new LinkedHashMap<>(registry.services());
        return all.values().removeIf(Service::isPrivateElsewhere) ? registry.with(all, "shown") : registry;
    }

    /** The fleet would pass each turn on by the checks that are simulated. */
    private static Registry withOpenTurns(Registry registry) {
        Map<ServiceName, Service> all = new LinkedHashMap<>(registry.services());
        all.replaceAll((_, service) -> service.with(service.copyPolicy(), Optional.empty(), service.backends()));
        return all.equals(registry.services()) ? registry : registry.with(all, "simulated");
    }

    private static List<BackendId> on(NodeName node, Registry registry) {
        return registry.backends().stream()
                .filter(backend -> backend.node().equals(node))
                .map(Backend::id)
                .toList();
    }

    private static List<BackendId> find(Registry registry, String text) throws IOException {
        return switch (new DrainTargetParser(registry, Optional.empty()).find(text)) {
            case DrainTargetParser.Found found ->
                found.target() instanceof DrainTarget.OfNode of
                        ? on(of.node(), registry)
                        : found.target().among(registry);
            case DrainTargetParser.Ambiguous both -> on(new NodeName(text), registry);
            case DrainTargetParser.Unknown unknown -> throw new IOException(unknown.message());
        };
    }

    private static List<String> serving(Plan plan, ServiceName service) {
        return Optional.ofNullable(plan.services().get(service)).stream()
                .flatMap(found -> endpoints(found, ServerPlan::serving).stream())
                .toList();
    }

    private static List<String> endpoints(ServicePlan service, Predicate<ServerPlan> which) {
        return service.servers().stream()
                .filter(which)
                .map(server -> server.backend().id().endpoint().toString())
                .toList();
    }

    private static List<String> drained(ServicePlan service) {
        return endpoints(service, server -> server.admin() == ServerPlan.Admin.DRAIN);
    }

    private static void print(Terminal terminal, ServicePlan service, List<String> after, List<String> before) {
        String line = "%-40s %s".formatted(service.service().name(), names(after));
        if (after.isEmpty()) {
            terminal.say(terminal.bad(line));
        } else if (after.equals(before)) {
            terminal.say(line);
        } else {
            terminal.say(terminal.strong(line) + terminal.faint("  instead of " + names(before)));
        }
        StatusTable.printNotes(terminal, service.panic(), service.allMuted(), false);
        if (!drained(service).isEmpty()) {
            terminal.say(terminal.faint("  drained: " + names(drained(service))));
        }
    }

    private static String names(List<String> backends) {
        return backends.isEmpty() ? "no backend" : String.join(", ", backends);
    }

    private static ArrayNode json(Plan now, Plan then, Set<ServiceName> readOnly, Set<ServiceName> onlyPrivate) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        then.services().forEach((name, planned) -> {
            ObjectNode service = list.addObject().put("service", name.value());
            serving(now, name).forEach(service.putArray("serving_now")::add);
            serving(then, name).forEach(service.putArray("would_serve")::add);
            if (readOnly.contains(name)) {
                service.put("refuses_writes", true);
            }
            if (onlyPrivate.contains(name)) {
                service.put("down_at_public_nodes", true);
            }
            planned.panic().ifPresent(why -> service.put("panic", why));
            planned.allMuted().ifPresent(why -> service.put("muted", why));
            drained(planned).forEach(backend -> service.withArray("drained").add(backend));
        });
        return list;
    }

    /** Asks the running sidecar for each primary's {@code min-replicas-to-write}. */
    private static Set<ServiceName> unmet(
            SidecarClient sidecar, Registry registry, Map<BackendId, BackendVerdict> verdicts) throws IOException {
        Set<ServiceName> unmet = new HashSet<>();
        for (Service service : registry.services().values()) {
            long alive = service.backends().stream()
                    .map(backend -> verdicts.get(backend.id()))
                    .filter(verdict -> verdict != null && verdict.status() != BackendVerdict.Status.DOWN)
                    .count();
            if (service.primary().isPresent()
                    && alive > 0
                    && alive < service.backends().size()
                    && alive - 1 < needed(sidecar, service.name())) {
                unmet.add(service.name());
            }
        }
        return unmet;
    }

    private static int needed(SidecarClient sidecar, ServiceName service) throws IOException {
        try {
            return sidecar.get("/api/v1/services/" + SidecarClient.encode(service.value()), ServiceJson.Service.class)
                    .primary()
                    .flatMap(PrimaryJson.Primary::minReplicas)
                    .filter(MinReplicas::set)
                    .map(MinReplicas::toWrite)
                    .orElse(0);
        } catch (SidecarClient.NotRunningException notRunning) {
            return 0;
        } catch (SidecarClient.RefusedException refused) {
            if (refused.isUnknown()) {
                return 0;
            }
            throw refused;
        }
    }
}
