package org.bolabaden.outrider.cli.everyday;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.offline.BackendHealthSnapshot;
import org.bolabaden.outrider.cli.offline.CurrentDrainsLoader;
import org.bolabaden.outrider.cli.offline.LoadedConfiguration;
import org.bolabaden.outrider.cli.offline.OneShotHealthCheck;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.cli.text.ConnectFromContainerHint;
import org.bolabaden.outrider.cli.text.DiscoveredRouteText;
import org.bolabaden.outrider.cli.text.RedisPrimaryText;
import org.bolabaden.outrider.cli.text.RequestTraceText;
import org.bolabaden.outrider.cli.text.StatusTable;
import org.bolabaden.outrider.core.config.HostPathRoute;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.drain.DrainTargetParser;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.RiseFallThresholds;
import org.bolabaden.outrider.core.health.verdicts.SuspectedPartition;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.report.api.json.BackendTrafficDetails;
import org.bolabaden.outrider.core.report.api.json.ListedBackends;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.bolabaden.outrider.core.report.api.json.StatusJson;
import org.bolabaden.outrider.features.frontdoor.NameJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code outrider explain HOST} shows which backends serve a host name or service, and the steps that a client takes.
 */
@Command(name = "explain", description = "Shows which backends serve a host name or service on this node, and why.")
public final class ExplainRoutingCommand extends JsonOutputBaseCommand {
    @Parameters(arity = "1", paramLabel = "HOST", description = "A service, or a host name with or without a path")
    private String host = "";

    @Override
    public Integer call() throws Exception {
        SidecarClient sidecar = sidecar();
        JsonNode response;
        Optional<SuspectedPartition> isolation = Optional.empty();
        Optional<NameJson> steps = Optional.empty();
        boolean observed = false;
        try {
            StatusJson.NodeStatus status = sidecar.node();
            status.registry().error().map(LoadedConfiguration::lastGoodIsUsed).ifPresent(terminal()::remark);
            isolation = status.isolation();
            observed = status.haproxy().observed().orElse(false);
            steps = steps(sidecar);
            if (steps.filter(name -> name.service().isEmpty()).isPresent()) {
                NameJson unserved = steps.get();
                return tell(unserved, false, terminal -> RequestTraceText.print(terminal, unserved));
            }
            response = sidecar.get("/api/v1/services/" + SidecarClient.encode(host));
        } catch (SidecarClient.NotRunningException notRunning) {
            LoadedConfiguration configured = LoadedConfiguration.load(files(), terminal()::remark);
            Service found = HostPathRoute.find(configured.registry().services().values(), host)
                    .orElseThrow(() ->
                            new IOException(DrainTargetParser.noService(host, configured.registry()), notRunning));
            terminal().remark("no sidecar runs here, so each backend is checked once now:");
            response = ApiJsonMapper.tree(checkNow(configured, found, terminal().err()));
        }
        ServiceJson.Service service = ApiJsonMapper.read(response, ServiceJson.Service.class);
        Optional<SuspectedPartition> partition = isolation;
        Optional<NameJson> trace = steps;
        boolean dryRun = observed;
        if (trace.isPresent() && response instanceof ObjectNode fields) {
            fields.set("steps", ApiJsonMapper.tree(trace.get().steps()));
            trace.get().curl().ifPresent(command -> fields.put("curl", command));
        }
        return tell(response, !service.serving().isEmpty(), terminal -> {
            StatusTable.printIsolation(terminal, partition);
            print(terminal, service, dryRun);
            trace.ifPresent(name -> RequestTraceText.print(terminal, name));
        });
    }

    /** Returns a client's steps; empty for a service without a host name. */
    private Optional<NameJson> steps(SidecarClient sidecar) throws IOException {
        try {
            return Optional.of(
                    sidecar.await("/api/v1/names/" + SidecarClient.encode(host) + "?ask=true", NameJson.class));
        } catch (SidecarClient.RefusedException refused) {
            if (refused.isUnknown()) {
                return Optional.empty();
            }
            throw refused;
        }
    }

    private static ServiceJson.Service checkNow(LoadedConfiguration configured, Service service, PrintWriter err)
            throws Exception {
        Instant now = Instant.now();
        Map<BackendId, BackendHealth> health = new HashMap<>();
        Map<BackendId, BackendVerdict> verdicts = new HashMap<>();
        OneShotHealthCheck.check(configured, service.backends(), err).forEach((backend, result) -> {
            BackendHealth checked = BackendHealth.unverified(now).after(result, now, new RiseFallThresholds(1, 1));
            health.put(backend.id(), checked);
            verdicts.put(backend.id(), checked.verdict());
        });
        Registry all = configured.registry();
        Registry alone = new Registry(all.version(), all.nodes(), Map.of(service.name(), service), false);
        Plan plan = BackendHealthSnapshot.plan(
                configured.settings(), alone, verdicts, CurrentDrainsLoader.kept(configured.settings()));
        return ServiceJson.service(
                Objects.requireNonNull(plan.services().get(service.name())),
                health,
                BackendsReceivingTraffic.Served.AS_PLANNED,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                BackendTrafficDetails.Source.NOTHING,
                ListedBackends.ALL);
    }

    private static void print(Terminal terminal, ServiceJson.Service service, boolean dryRun) {
        PrintWriter out = terminal.out();
        if (dryRun) {
            out.println(terminal.faint("Dry run: the arrows, states and weights are HAProxy's own."));
        }
        out.println(terminal.strong(service.name())
                + (service.serving().isEmpty() ? terminal.bad(StatusTable.down(service)) : " is served by"));
        StatusTable.printNotes(terminal, service.panic(), service.muted(), dryRun);
        service.discovered().ifPresent(route -> out.println(terminal.faint("  " + DiscoveredRouteText.origin(route))));
        for (ServiceJson.Backend backend : service.backends()) {
            String line = "%s %-40s %-6s weight %3d  on %s: %s"
                    .formatted(
                            backend.serving() ? "→" : " ",
                            backend.backend()
                                    + backend.server().map(" (%s)"::formatted).orElse(""),
                            backend.state(),
                            backend.weight(),
                            backend.node(),
                            backend.planReason()
                                    + muted(service, backend)
                                    + backend.planRule()
                                            .map(" (rule: %s)"::formatted)
                                            .orElse(""));
            out.println(
                    backend.serving() && backend.failing().isEmpty()
                            ? terminal.good(line)
                            : StatusJson.isAbsent(backend) ? terminal.faint(line) : line);
            backend.out().ifPresent(proxy -> out.println(terminal.bad("    but: " + proxy.reason())));
            out.println(terminal.faint("    " + verdict(backend)));
            backend.lastCheck()
                    .flatMap(ServiceJson.LastCheck::said)
                    .ifPresent(said -> out.println(terminal.faint("    its last check said: " + said)));
        }
        service.single().ifPresent(why -> out.println("No other copy gets clients: " + why));
        String heading = dryRun ? "Actions in HAProxy, if this were no dry run: " : "Actions in HAProxy: ";
        service.actions().ifPresent(actions -> out.println(heading + actions.summary()));
        RedisPrimaryText.explain(terminal, service);
        service.fromContainers().ifPresent(access -> {
            out.println(terminal.strong("From a container on any node:"));
            ConnectFromContainerHint.print(terminal, access);
        });
    }

    /** Describes a backend's verdict: its status, how long it has held, and the reason. */
    private static String verdict(ServiceJson.Backend backend) {
        String age = backend.since().isPresent() ? " for " + StatusTable.since(backend) : "";
        return StatusTable.health(backend) + age + ": " + backend.reason();
    }

    private static String muted(ServiceJson.Service service, ServiceJson.Backend backend) {
        return backend.muted()
                .filter(why ->
                        service.muted().isEmpty() && !backend.planReason().contains(why))
                .map(why -> "; events muted: " + why)
                .orElse("");
    }
}
