package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.HopSensitiveSettings;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;

/** Says what this node's Traefik and containers need to learn the address of a client who comes by another node. Pure. */
record ClientIpRemedies(HopChoices hops) {
    /** Returns one line for each fault, with the setting to add. */
    Stream<String> lines(HopSensitiveSettings settings) {
        List<String> byHeaders = hops.routesByNode().entrySet().stream()
                .filter(one -> !one.getKey().equals(hops.self())
                        && one.getValue()
                                .capabilities()
                                .filter(TraefikCapabilities::carries)
                                .isEmpty())
                .map(one -> one.getKey().value())
                .toList();
        List<String> lines = new ArrayList<>();
        if (byHeaders.size() < hops.nodes().peers().size()) {
            lines.addAll(untrusting("with", "proxyProtocol", TraefikCapabilities.OfEntryPoint::proxyTrusted));
        }
        if (!byHeaders.isEmpty()) {
            lines.addAll(untrusting("without", "forwardedHeaders", TraefikCapabilities.OfEntryPoint::trusted));
            lines.add("without a HAProxy, " + String.join(", ", byHeaders) + " can tell the client's address only in"
                    + " headers. An application with its own"
                    + " list of trusted proxies sees that node"
                    + " as the client, and may skip"
                    + " authentication: add "
                    + String.join(", ", hops.nodes().ofAll()) + " to that list");
            settings.limitsByAddress()
                    .forEach(name -> lines.add("the rate limit " + name
                            + " counts all clients behind a node without HAProxy as one IP address:"
                            + " give it sourceCriterion.requestHeaderName with the header that has the"
                            + " client's address, such as X-Real-Ip"));
        }
        return lines.stream();
    }

    /** The entry point for HTTPS always counts, so that the remedy comes before the first container. */
    private List<String> untrusting(
            String having, String key, Function<TraefikCapabilities.OfEntryPoint, List<String>> trusted) {
        return Stream.of(EntryPointScheme.values())
                .filter(scheme -> !hops.ownEntryPoint(scheme).isEmpty()
                        && (scheme == EntryPointScheme.HTTPS || hops.hasRoutes(hops.self(), scheme))
                        && !hops.nodes().areAllIn(trusted.apply(hops.ownSettings(scheme))))
                .map(scheme -> "nodes " + having + " HAProxy do not serve this node's sites, since they cannot tell it"
                        + " the client's address: give Traefik "
                        + new HopUnavailableReasons(hops)
                                .line(
                                        new NodeEntryPoint(hops.self(), scheme),
                                        key,
                                        trusted.apply(hops.ownSettings(scheme))))
                .toList();
    }
}
