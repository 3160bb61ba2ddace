package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.HeaderHopPolicy;
import org.bolabaden.outrider.features.fleet.discovery.routes.HeaderHopRequirements;

/** Says why this node's hop would not bring the client's address to an entry point, and what would fix that. Pure. */
public record HopUnavailableReasons(HopChoices choices) {
    Optional<String> of(NodeEntryPoint entryPoint) {
        NodeEntryPoint first = choices.entered(entryPoint);
        return ofSettings(first)
                .or(() -> choices.hasHaproxy() ? Optional.empty() : untrusted(entryPoint))
                .or(() -> ofProbe(first))
                .or(() -> !choices.hasHaproxy() || choices.probes().through().contains(entryPoint)
                        ? Optional.empty()
                        : Optional.of(choices.probes()
                                .faults()
                                .getOrDefault(entryPoint, "forwarding through HAProxy has not passed a probe yet")));
    }

    /** Returns what the two nodes' settings lack. */
    Optional<String> ofSettings(NodeEntryPoint entryPoint) {
        if (choices.own().isEmpty()) {
            return Optional.of("Outrider has not read this node's Traefik yet");
        }
        if (choices.ownSettings(entryPoint.scheme()).hidesClients()) {
            return Optional.of("this node's Traefik does not tell the client's real address; remove"
                    + " proxyProtocol.insecure and notAppendXForwardedFor from its entry points");
        }
        if (!choices.isProvable(entryPoint)) {
            return Optional.of(entryPoint.node() + " lacks builtin:traefik-http under 'templates' in its watcher.yaml");
        }
        if (!choices.hasHaproxy()) {
            return untrusted(entryPoint);
        }
        if (choices.probes().key().isEmpty()) {
            return Optional.of(
                    "HAProxy's file has no hop yet; if that lasts, see whether discovery.ca_file can be read and"
                            + " copied");
        }
        return choices.settingsOf(entryPoint).proxyTrusted().isEmpty()
                ? Optional.of(lacksProxy(entryPoint))
                : Optional.empty();
    }

    private Optional<String> ofProbe(NodeEntryPoint entryPoint) {
        URI edge = choices.edge(entryPoint).orElseThrow();
        HopProbeResult result = choices.probeResult(entryPoint).orElse(null);
        if (result == null) {
            return Optional.of(
                    "the Traefik of " + entryPoint.node() + " has not answered a probe yet; let it listen at " + edge
                            + ", and let its firewall accept the other nodes there");
        }
        if (!result.atEntryPoint()) {
            return Optional.of(
                    edge + " does not lead to the entry point " + name(entryPoint) + " of " + entryPoint.node()
                            + ", where its clients arrive; publish that entry point at the node's address, or correct"
                            + " the Traefik URL (discovery.edge) in that node's watcher.yaml");
        }
        if (choices.hasHaproxy() ? result.carries() : result.asNode()) {
            return Optional.empty();
        }
        return Optional.of(result.asNode() ? lacksProxy(entryPoint) : masquerading(entryPoint));
    }

    /** Why the entry point would not get the client's address from X-Forwarded-For, or could get a forged one. */
    private Optional<String> untrusted(NodeEntryPoint entryPoint) {
        List<String> there = choices.settingsOf(entryPoint).trusted();
        if (!choices.nodes().isOwnIn(there)) {
            return Optional.of(entryPoint.node() + " does not trust X-Forwarded-For from this node; give its Traefik "
                    + line(entryPoint, "forwardedHeaders", there));
        }
        List<String> trusted =
                Stream.concat(there.stream(), choices.nodes().ofAll().stream()).toList();
        return choices.ownSettings(entryPoint.scheme()).trusted().stream()
                .filter(range -> AddressRange.parse(range)
                        .filter(parsed -> parsed.isWithin(trusted))
                        .isEmpty())
                .findFirst()
                .map(range -> "this node trusts X-Forwarded-For from " + range + ", and " + entryPoint.node()
                        + " does not; give both Traefiks the same forwardedHeaders");
    }

    /** Returns why a route cannot take the hop by headers, with the remedies; empty if it can. */
    public Optional<String> ofRoute(NodeEntryPoint entryPoint, HeaderHopRequirements requirements, boolean pattern) {
        String remedy = ". The route needs the PROXY hop: give this node a HAProxy, with haproxy.socket and the"
                + " template builtin:haproxy-tcp in watcher.yaml";
        if (pattern) {
            return Optional.of("by headers, all names of a host pattern would share one certificate check" + remedy);
        }
        if (requirements.level() == HeaderHopRequirements.Level.ADDRESS) {
            return Optional.of(requirements.cause() + remedy + HeaderHopPolicy.orHarmless(requirements));
        }
        return choices.ownSettings(entryPoint.scheme()).accessControl().containsAll(requirements.repeated())
                ? Optional.empty()
                : Optional.of("the entry point of " + entryPoint.node()
                        + " has a middleware that may depend on the client's address,"
                        + " and this node's entry point does not have the same middleware" + remedy
                        + HeaderHopPolicy.orHarmless(requirements));
    }

    private String lacksProxy(NodeEntryPoint entryPoint) {
        return entryPoint.node() + " does not accept the PROXY protocol from this node; give its Traefik "
                + line(
                        entryPoint,
                        "proxyProtocol",
                        choices.settingsOf(entryPoint).proxyTrusted());
    }

    /** Returns Traefik's command-line option that adds the nodes to the ranges that an entry point trusts. */
    String line(NodeEntryPoint entryPoint, String key, List<String> trusted) {
        return Stream.concat(trusted.stream(), choices.nodes().ofAll().stream())
                .distinct()
                .collect(Collectors.joining(",", "--entryPoints." + name(entryPoint) + "." + key + ".trustedIPs=", ""));
    }

    private static String masquerading(NodeEntryPoint entryPoint) {
        return entryPoint.node()
                + " sees this node at a different address from the one in services.yaml, as happens when Docker's"
                + " gateway masquerades; let connections from the other nodes reach its Traefik's port directly, with"
                + " no MASQUERADE rule and no docker-proxy between (docs/own-proxies.md#masquerading); never trust the"
                + " gateway's address, since outside clients can have it too";
    }

    private String name(NodeEntryPoint entryPoint) {
        return choices.routesOf(entryPoint)
                .entryPoints()
                .of(entryPoint.scheme())
                .orElse("");
    }
}
