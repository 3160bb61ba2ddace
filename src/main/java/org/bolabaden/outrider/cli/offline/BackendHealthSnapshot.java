package org.bolabaden.outrider.cli.offline;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanInput;
import org.bolabaden.outrider.core.plan.Planner;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;

/**
 * The health of backends for a command that makes a plan. Verdicts come from the running sidecar. A backend counts as
 * healthy if the sidecar does not know it, or if no sidecar runs.
 *
 * @param verdicts a verdict for each backend of the registry
 * @param fromSidecar whether a sidecar answered
 */
public record BackendHealthSnapshot(Map<BackendId, BackendVerdict> verdicts, boolean fromSidecar) {
    public static BackendHealthSnapshot ask(SidecarClient sidecar, Registry registry) throws IOException {
        try {
            return of(registry, Optional.of(sidecar.list("/api/v1/backends", ServiceJson.Backend.class)));
        } catch (SidecarClient.NotRunningException notRunning) {
            return of(registry, Optional.empty());
        }
    }

    public static BackendHealthSnapshot of(Registry registry, Optional<List<ServiceJson.Backend>> response) {
        Map<String, BackendVerdict> known = new HashMap<>();
        response.ifPresent(
                backends -> backends.forEach(row -> known.put(row.service() + "/" + row.backend(), verdict(row))));
        Map<BackendId, BackendVerdict> verdicts = new HashMap<>();
        registry.backends()
                .forEach(backend -> verdicts.put(
                        backend.id(),
                        known.getOrDefault(
                                backend.id().toString(),
                                verdict(BackendVerdict.Status.UP, "assumed healthy: it has not been checked"))));
        return new BackendHealthSnapshot(verdicts, response.isPresent());
    }

    /** Returns the plan that this node would make now with this record's verdicts. */
    public Plan plan(NodeSettings settings, Registry registry, Drains drains) {
        return plan(settings, registry, verdicts, drains);
    }

    /** Returns the plan that this node would make now with the given verdicts. */
    public static Plan plan(
            NodeSettings settings, Registry registry, Map<BackendId, BackendVerdict> verdicts, Drains drains) {
        return Planner.plan(
                        1,
                        PlanInput.judged(
                                registry,
                                settings.healthChecks().pool(),
                                verdicts,
                                LastKnownPrimariesLoader.of(registry, settings.stateDir()),
                                drains,
                                Instant.now()))
                .plan();
    }

    public static BackendVerdict verdict(BackendVerdict.Status status, String reason) {
        return new BackendVerdict(status, Instant.now(), reason, Optional.empty());
    }

    private static BackendVerdict verdict(ServiceJson.Backend backend) {
        return new BackendVerdict(
                Stream.of(BackendVerdict.Status.values())
                        .filter(status -> status.word().equals(backend.status()))
                        .findFirst()
                        .orElse(BackendVerdict.Status.UNVERIFIED),
                Instant.now(),
                backend.reason(),
                backend.address().map(InetAddress::ofLiteral));
    }
}
