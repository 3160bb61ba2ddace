package org.bolabaden.outrider.core.report.stages;

import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.ratelimit.TraefikResponsiveness;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.plan.EventMutingRules;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.report.history.History;
import org.bolabaden.outrider.core.report.overview.CheckFailureClassifier;
import org.bolabaden.outrider.core.report.overview.DiagnosedCauses;
import org.bolabaden.outrider.core.report.overview.FailedReleaseDiagnostics;
import org.bolabaden.outrider.core.report.overview.NodeState;
import org.bolabaden.outrider.core.report.overview.NonBackendCheckFailure;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;
import org.bolabaden.outrider.support.events.FaultKind;
import org.jspecify.annotations.Nullable;

/** Copies what the stages know into one {@link NodeState}. It judges nothing, and asks no proxy and no peer. */
@Singleton
public final class NodeStateCollector {
    private final RunningConfiguration configuration;
    private final HealthTracker healthTracker;

    private final DrainManager drainManager;
    private final LatestPlan latestPlan;
    private final LocalHaproxy localHaproxy;
    private final ProxyWatch proxyWatch;
    private final History history;
    private final ConfigurationFaultCollector configurationFaults;

    NodeStateCollector(
            RunningConfiguration configuration,
            HealthTracker healthTracker,
            DrainManager drainManager,
            LatestPlan latestPlan,
            LocalHaproxy localHaproxy,
            ProxyWatch proxyWatch,
            History history,
            ConfigurationFaultCollector configurationFaults) {
        this.configuration = configuration;
        this.healthTracker = healthTracker;

        this.drainManager = drainManager;
        this.latestPlan = latestPlan;
        this.localHaproxy = localHaproxy;
        this.proxyWatch = proxyWatch;
        this.history = history;
        this.configurationFaults = configurationFaults;
    }

    /**
     * Returns the present state.
     *
     * @param finders the features
     * @param diagnostics the causes that stages report by themselves
     */
    public NodeState read(List<? extends Findings.Finder> finders, DiagnosticsProvider diagnostics) {
        Instant now = Instant.now();
        Findings found = new Findings(
                now,
                latestPlan.expected(),
                healthTracker.snapshot(),
                EventMutingRules.planned(
                        configuration.services(),
                        drainManager.inForce(),
                        configuration.settings().haproxy().observed(),
                        now));
        Map<String, String> deadProxies = proxyWatch.dead();
        configurationFaults.addRegistryTo(found);
        finders.forEach(finder -> finder.addTo(found));
        configurationFaults.addTo(found);

        found.failures.addAll(FailedReleaseDiagnostics.of(drainManager.inForce()));
        diagnostics
                .causes(now)
                .forEach(cause -> (cause.kind().isMeasured() ? found.failures : found.explanations).add(cause));
        if (deadProxies.containsKey(OverviewInput.TRAEFIK)) {
            // A dead Traefik is one cause, although its metrics are silent too.
            found.failures.removeIf(cause ->
                    cause.kind() == CauseKind.PART && cause.subject().equals(FaultKind.TRAEFIK_METRICS.word()));
        }
        return new NodeState(
                now,
                found.plan(),
                found.health(),
                localHaproxy.proxies(),
                found.planned(),
                nodes(found, deadProxies),
                healthTracker.isolation(),
                downSince(found),
                List.copyOf(found.failures),
                found.observations,
                new DiagnosedCauses(List.copyOf(found.explanations), List.copyOf(found.names), checkFaults(found)));
    }

    private Map<BackendId, Instant> downSince(Findings found) {
        Map<BackendId, Instant> since = new HashMap<>();
        found.health().forEach((backend, health) -> {
            if (health.verdict().status() == BackendVerdict.Status.DOWN) {
                since.put(backend, history.since(backend, health.verdict()));
            }
        });
        return since;
    }

    private Map<BackendId, NonBackendCheckFailure> checkFaults(Findings found) {
        Map<BackendId, NonBackendCheckFailure> faults = new HashMap<>();
        for (Backend backend : configuration.services().backends()) {
            Optional.ofNullable(found.health().get(backend.id()))
                    .flatMap(health -> health.verdict().evidence().lastFailure())
                    .flatMap(reason -> CheckFailureClassifier.of(
                                    reason, configuration.services().nodes().containsKey(backend.node()))
                            .or(() -> found.edges
                                    .flatMap(edges -> edges.at(backend.address()))
                                    .flatMap(rateLimiter -> CheckFailureClassifier.ofEdge(reason, rateLimiter))))
                    .ifPresent(fault -> faults.put(backend.id(), fault));
        }
        return faults;
    }

    private List<OverviewInput.OfNode> nodes(Findings found, Map<String, String> deadProxies) {
        NodeName self = configuration.self();
        Set<NodeName> names = new LinkedHashSet<>(List.of(self));
        names.addAll(configuration.services().nodes().keySet());
        configuration.services().backends().forEach(backend -> names.add(backend.node()));
        names.addAll(found.nodes);
        Findings.OfPeer own = new Findings.OfPeer(
                OverviewInput.Contact.ANSWERS, found.now(), "", false, deadProxies, Optional.empty());
        return names.stream()
                .map(name -> node(name, name.equals(self) ? own : found.peers.get(name), found))
                .toList();
    }

    private OverviewInput.OfNode node(NodeName name, Findings.@Nullable OfPeer sidecar, Findings found) {
        boolean away = found.planned().reason(name).isPresent();
        if (sidecar == null) {
            return new OverviewInput.OfNode(name.value(), OverviewInput.Contact.NONE, found.now(), "", Map.of(), away);
        }
        return new OverviewInput.OfNode(
                name.value(),
                sidecar.contact(),
                sidecar.since(),
                sidecar.fault(),
                sidecar.answersWrongly(),
                sidecar.deadProxies(),
                away,
                sidecar.link(),
                found.edges
                        .filter(edges -> edges.of(name).responsiveness() == TraefikResponsiveness.SLOW)
                        .isPresent(),
                away || healthTracker.isolation().isPresent() ? "" : found.nodeRemedy.apply(name));
    }
}
