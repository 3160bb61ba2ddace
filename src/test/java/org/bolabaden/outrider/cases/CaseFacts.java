package org.bolabaden.outrider.cases;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainPurpose;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.drain.MaintenancePageSettings;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/** What the steps of a case's facts.yaml have said so far. */
final class CaseFacts {
    final Map<NodeName, Instant> dead = new TreeMap<>();
    final Map<ServiceName, Primary> primaries = new HashMap<>();
    final Set<String> failingAtTheProxy = new HashSet<>();
    Drains drains = Drains.NONE;

    private final Map<String, CaseContainer> containers = new LinkedHashMap<>();
    private final Map<String, FailureReason> failingChecks = new HashMap<>();

    void take(String kind, TraefikConfigTree value, Instant now) {
        switch (kind) {
            case "started" ->
                value.keys().forEach(place -> containers.put(place, CaseContainer.of(place, value.at(place))));
            case "stopped" ->
                value.texts()
                        .forEach(place ->
                                containers.put(place, containers.get(place).stopped()));
            case "removed" -> value.texts().forEach(place -> Objects.requireNonNull(containers.remove(place), place));
            case "dead" -> value.texts().forEach(node -> dead.put(new NodeName(node), now));
            case "drained" -> value.texts().forEach(node -> drain(new NodeName(node), now));
            case "closed" ->
                value.keys().forEach(host -> close(host, value.at(host).text(), now));
            case "checks_fail" ->
                value.keys()
                        .forEach(backend -> failingChecks.put(
                                backend, reason(value.at(backend).text())));
            case "checks_pass" -> value.texts().forEach(failingChecks::remove);
            case "requests_fail" -> failingAtTheProxy.addAll(value.texts());
            case "primary" -> promote(((DrainTarget.OfBackend) DrainTarget.of("backend", value.text())).backend(), now);
            default ->
                throw new IllegalArgumentException(
                        "facts.yaml has the unknown key '" + kind + "'; the cases' README.md lists the keys");
        }
    }

    private void drain(NodeName node, Instant now) {
        drains = drains.with(
                new Drain(new DrainTarget.OfNode(node), Optional.empty(), now, Optional.empty(), false, node));
    }

    private void close(String host, String message, Instant now) {
        MaintenancePageSettings closure =
                new MaintenancePageSettings(host, Optional.of(message), host, "Host(`" + host + "`)");
        drains = drains.with(new Drain(
                DrainTarget.of("service", host),
                Optional.empty(),
                now,
                Optional.empty(),
                true,
                new NodeName("node1"),
                Optional.of(closure),
                DrainPurpose.NONE));
    }

    private void promote(BackendId backend, Instant now) {
        primaries.put(backend.service(), new Primary.Offered(backend, now, Optional.empty(), "the Sentinels name it"));
    }

    private static FailureReason reason(String text) {
        String[] parts = text.split(":", 2);
        return new FailureReason(new FailureReason.Kind(parts[0]), parts.length == 1 ? "" : parts[1]);
    }

    List<CaseContainer> containersOn(NodeName node) {
        return containers.values().stream()
                .filter(container -> container.node().equals(node))
                .toList();
    }

    /** Returns why a check of the backend fails; empty if it passes. */
    Optional<FailureReason> check(Service service, Backend backend, boolean fromLabels) {
        if (dead.containsKey(backend.node())) {
            return Optional.of(new FailureReason(FailureReason.Kind.CONNECT_TIMEOUT));
        }
        if (fromLabels && containersOn(backend.node()).stream().noneMatch(one -> serves(one, service, backend))) {
            return Optional.of(new FailureReason(
                    service.route().isPresent() ? FailureReason.Kind.ABSENT : FailureReason.Kind.REFUSED));
        }
        return Optional.ofNullable(failingChecks.get(backend.id().toString()));
    }

    private static boolean serves(CaseContainer container, Service service, Backend backend) {
        return service.route()
                .map(route -> container.running()
                        && LabelConfigParser.read(container.labels()).http().routers().values().stream()
                                .flatMap(router -> router.rule().stream())
                                .anyMatch(rule -> rule.match(route.askedName(), route.path()) == Rule.Match.YES))
                .orElseGet(() -> container.publishes(backend.address().port()));
    }
}
