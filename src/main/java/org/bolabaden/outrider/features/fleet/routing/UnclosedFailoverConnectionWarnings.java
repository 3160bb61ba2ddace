package org.bolabaden.outrider.features.fleet.routing;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRouting;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;

/**
 * Tells of the {@code one-at-a-time} names with several copies whose connections this node cannot end when the turn
 * passes. Pure.
 */
record UnclosedFailoverConnectionWarnings(
        Configuration running, PassthroughRouting passthrough, HolderOutcome holders) {
    Stream<Cause> causes() {
        return holders.byPlace().entrySet().stream()
                .filter(held -> held.getValue().copyPolicy().standsIn()
                        && held.getValue().order().size() > 1)
                .map(Map.Entry::getKey)
                .sorted()
                .flatMap(place -> why(place).map(why -> cause(place, why)).stream())
                .collect(Collectors.toMap(Cause::key, cause -> cause, (first, _) -> first, TreeMap::new))
                .values()
                .stream();
    }

    private Optional<String> why(ClaimedPlace place) {
        return switch (place.kind()) {
            case PORT -> Optional.empty();
            case PASSED -> PassthroughName.of(place).flatMap(passthrough::whyLasting);
            case SITE -> Optional.of("with outrider.http, the proxy connects straight to the copy's port");
            case ROUTE ->
                running.registry().services().values().stream()
                        .filter(service -> service.copyPolicy().standsIn()
                                && ClaimedPlace.of(service).equals(place))
                        .filter(service -> !service.route().orElseThrow().routers().stream()
                                .allMatch(router -> canEnd(service, router)))
                        .findFirst()
                        .map(_ -> "Outrider can close them only if HAProxy forwards them with the"
                                + " PROXY protocol, which needs the template builtin:haproxy-tcp and"
                                + " haproxy.socket in watcher.yaml,"
                                + " and all nodes in Traefik's proxyProtocol.trustedIPs");
        };
    }

    private boolean canEnd(Service service, HopRouterSettings router) {
        return running.settings().haproxy().socket().isPresent()
                && router.hopKind() != HopRouterSettings.HopKind.HEADERS
                && running.registry()
                        .hopConfig()
                        .listener()
                        .filter(listener -> !service.hasLocal() || listener.leadsBack(router))
                        .isPresent();
    }

    private static Cause cause(ClaimedPlace place, String why) {
        boolean tcp = place.kind() == ClaimedPlace.Kind.PASSED;
        return Cause.of(
                        CauseKind.LASTING_SESSIONS,
                        place.host(),
                        (tcp ? "connections to " : "WebSockets of ") + place.host()
                                + " at this node can outlast a failover",
                        why,
                        "Restart the previously active copy after a failover"
                                + (tcp
                                        ? ", or give it a port with the label outrider.tcp."
                                        : place.isByOwnLabel() ? ", or give it a router with Traefik's labels." : "."))
                .as(Condition.WELL);
    }
}
