package org.bolabaden.outrider.fleet.discovery.hops;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.values.AddressRange;
import org.bolabaden.outrider.fleet.discovery.connectivity.HopProbeResult;
import org.bolabaden.outrider.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.fleet.discovery.localroutes.HeaderHopPolicy;
import org.bolabaden.outrider.fleet.discovery.routes.HeaderHopRequirements;
import org.bolabaden.outrider.fleet.discovery.routes.TraefikCapabilities;

/** Says why a route cannot take the hop by headers or the PROXY hop, and what would fix that. Pure. */
public record HopUnavailableReasons(HopChoices choices) {
    private static final String END_MASQUERADING =
            "let connections from the other nodes reach Traefik's port directly, with no MASQUERADE rule and no docker-proxy between"
                    + " (docs/own-proxies.md#masquerading); never trust the gateway's address, since outside clients can have it too";

    /**
     * Returns why the hop by headers to another node's entry point does not meet a route's conditions, with the
     * remedies; empty if it does.
     */
    public Optional<String> whyNotByHeaders(NodeEntryPoint entryPoint, HeaderHopRequirements requirements) {
        if (requirements.exactEntryPoint()
                && choices.probeResult(entryPoint)
                        .filter(HopProbeResult::atEntryPoint)
                        .isEmpty()) {
            return Optional.of(atOtherEntryPoint(choices.entered(entryPoint)));
        }
        return unmet(entryPoint, requirements)
                .map(why -> why + ". The route must be forwarded with the PROXY protocol,"
                        + " but " + whyNoProxy(choices.entered(entryPoint))
                        + HeaderHopPolicy.orHarmless(requirements));
    }

    /**
     * Returns why a pattern of hosts does not reach that entry point. By headers, all its names would share one
     * certificate check.
     */
    public String ofPattern(NodeEntryPoint entryPoint) {
        return "a host pattern must be forwarded with the PROXY protocol," + " but "
                + whyNoProxy(choices.entered(entryPoint));
    }

    private Optional<String> unmet(NodeEntryPoint entryPoint, HeaderHopRequirements requirements) {
        TraefikCapabilities.OfEntryPoint here = choices.ownSettings(entryPoint.scheme());
        if (requirements.level() == HeaderHopRequirements.Level.ADDRESS) {
            return Optional.of(requirements.cause());
        }
        if (!here.accessControl().containsAll(requirements.repeated())) {
            return Optional.of("the entry point of " + entryPoint.node()
                    + " has a middleware that may depend on the client's address,"
                    + " and this node's entry point does not have the same middleware");
        }
        return requirements.level() == HeaderHopRequirements.Level.FORWARDED
                ? untrusted(entryPoint, here).map(why -> requirements.cause() + ", but " + why)
                : Optional.empty();
    }

    /** Why the owner would not get the client's address from X-Forwarded-For, or could get a forged one. */
    private Optional<String> untrusted(NodeEntryPoint entryPoint, TraefikCapabilities.OfEntryPoint here) {
        if (choices.probeResult(entryPoint).filter(HopProbeResult::asNode).isEmpty()) {
            return Optional.of(
                    "no probe has confirmed that " + entryPoint.node() + " sees this node's real source address");
        }
        NodeEntryPoint first = choices.entered(entryPoint);
        if (!first.equals(entryPoint)
                && !choices.nodes()
                        .areAllIn(choices.settingsOf(first)
                                .orElse(TraefikCapabilities.OfEntryPoint.UNKNOWN)
                                .trusted())) {
            return Optional.of("its requests are relayed through " + first.node()
                    + ", which does not trust X-Forwarded-For from the nodes");
        }
        List<String> trusted = Stream.concat(
                        choices.routesOf(entryPoint).capabilitiesAt(entryPoint.scheme()).stream()
                                .flatMap(there -> there.trusted().stream()),
                        choices.nodes().ofAll().stream())
                .toList();
        return here.trusted().stream()
                .filter(range -> AddressRange.parse(range)
                        .filter(parsed -> parsed.isWithin(trusted))
                        .isEmpty())
                .findFirst()
                .map(range ->
                        "this node trusts X-Forwarded-For from " + range + ", and " + entryPoint.node() + " does not");
    }

    private String atOtherEntryPoint(NodeEntryPoint entryPoint) {
        return choices.probeResult(entryPoint).isEmpty()
                ? "forwarding to " + entryPoint.node() + " has not passed a probe yet"
                : choices.edge(entryPoint).orElseThrow() + " does not lead to the entry point " + entryPoint(entryPoint)
                        + " of "
                        + entryPoint.node()
                        + ", where its clients arrive; publish that entry point at the node's address, or correct"
                        + " the Traefik URL (discovery.edge) in that node's watcher.yaml";
    }

    String whyNoProxy(NodeEntryPoint entryPoint) {
        if (choices.routesOf(entryPoint)
                .capabilities()
                .filter(TraefikCapabilities::provable)
                .isEmpty()) {
            return entryPoint.node() + " lacks builtin:traefik-http under 'templates' in its watcher.yaml";
        }
        if (choices.masquerades(entryPoint)) {
            return masquerading(entryPoint);
        }
        if (!choices.carries()) {
            return "this node needs a HAProxy, with haproxy.socket and the template builtin:haproxy-tcp in"
                    + " watcher.yaml, and its Traefik's entry points must set neither"
                    + " proxyProtocol.insecure nor notAppendXForwardedFor";
        }
        if (choices.takesProxy(entryPoint)) {
            return choices.probes()
                    .faults()
                    .getOrDefault(entryPoint, "forwarding through HAProxy has not passed a probe yet");
        }
        return choices.wantsProxy(entryPoint)
                        && choices.probeResult(entryPoint)
                                .filter(HopProbeResult::atEntryPoint)
                                .isEmpty()
                ? atOtherEntryPoint(entryPoint)
                : entryPoint.node() + " does not accept the PROXY protocol from this node; give its Traefik "
                        + proxyLine(entryPoint(entryPoint));
    }

    /** Returns Traefik's command-line option that lets an entry point take the PROXY hop. */
    String proxyLine(String entryPoint) {
        return "--entryPoints." + entryPoint + ".proxyProtocol.trustedIPs="
                + String.join(",", choices.nodes().ofAll());
    }

    String masquerading(NodeEntryPoint entryPoint) {
        return entryPoint.node()
                + " sees this node at a different address from the one in services.yaml, as happens when Docker's"
                + " gateway masquerades, so its applications see that address for every client of this node; on "
                + entryPoint.node()
                + ", " + END_MASQUERADING;
    }

    private String entryPoint(NodeEntryPoint entryPoint) {
        return choices.routesOf(entryPoint)
                .entryPoints()
                .of(entryPoint.scheme())
                .orElse("");
    }
}
