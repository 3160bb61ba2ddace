package org.bolabaden.outrider.fleet.discovery.hops;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.routes.EntryPointScheme;
import org.bolabaden.outrider.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.fleet.discovery.localroutes.HeaderHopPolicy;
import org.bolabaden.outrider.fleet.discovery.localroutes.HopSensitiveSettings;
import org.bolabaden.outrider.fleet.discovery.routes.HeaderHopRequirements;
import org.bolabaden.outrider.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.fleet.discovery.routes.TraefikCapabilities;

/**
 * Explains what the hop by headers changes for this node's own containers, and what keeps this node from using the
 * PROXY hop. Pure.
 */
public record ClientIpRemedies(HopChoices hops) {

    /** Returns the remedies for hops for {@code lint}: one line for each fault, with the setting to add. */
    Stream<String> lines(HopSensitiveSettings settings) {
        List<EntryPointScheme> byHeaders = Stream.of(EntryPointScheme.values())
                .filter(scheme -> isUsed(scheme) && comesByHeaders(scheme))
                .toList();
        return Stream.of(
                        byHeaders.stream().flatMap(this::proxyLine),
                        Stream.of(EntryPointScheme.values())
                                .filter(this::isUsed)
                                .flatMap(this::trustedIps),
                        byHeaders.stream()
                                .limit(1)
                                .flatMap(any -> Stream.concat(Stream.of(applications()), limits(settings))),
                        hops.entryPoints().flatMap(this::ownHop))
                .flatMap(Function.identity())
                .distinct();
    }

    /** This node's routes that nodes without the PROXY hop do not serve. */
    public Stream<LocalOnlyRouter> localOnly() {
        return ownRoutes()
                .flatMap(route -> route.variants().entrySet().stream()
                        .filter(variant ->
                                needsProxy(variant.getKey(), variant.getValue().requirements()))
                        .limit(1)
                        .map(variant -> new LocalOnlyRouter(
                                route.router(),
                                route.rule(),
                                variant.getValue().requirements().cause() + ". Only nodes that forward with the PROXY"
                                        + " protocol serve it: "
                                        + remedy(variant.getKey())
                                        + HeaderHopPolicy.orHarmless(
                                                variant.getValue().requirements()),
                                List.of(route.host().text()),
                                List.of(),
                                false)));
    }

    private Stream<NodeRoute> ownRoutes() {
        return hops.own().stream()
                .flatMap(routes -> routes.routes().stream())
                .filter(route -> route.gone().isEmpty());
    }

    /**
     * Returns true if a route with these conditions needs the PROXY hop while some peer still uses the hop by headers.
     */
    private boolean needsProxy(EntryPointScheme scheme, HeaderHopRequirements requirements) {
        return comesByHeaders(scheme)
                && (requirements.level() == HeaderHopRequirements.Level.ADDRESS
                        || hops.entryPoints()
                                .filter(entryPoint -> entryPoint.scheme() == scheme)
                                .anyMatch(entryPoint -> !hops.settingsOf(entryPoint)
                                        .orElse(TraefikCapabilities.OfEntryPoint.UNKNOWN)
                                        .accessControl()
                                        .containsAll(requirements.repeated())));
    }

    /**
     * Returns true if the entry point is in use. The one for HTTPS always counts, so that the remedy comes before the
     * first container.
     */
    private boolean isUsed(EntryPointScheme scheme) {
        return !hops.ownEntryPoint(scheme).isEmpty()
                && (scheme == EntryPointScheme.HTTPS || hops.hasRoutes(hops.self(), scheme));
    }

    /**
     * Returns true if the nodes' settings make at least one peer forward requests to this node without the PROXY
     * protocol.
     */
    private boolean comesByHeaders(EntryPointScheme scheme) {
        return !hops.nodes().peers().isEmpty()
                && (!takesProxy(scheme) || !withoutHaproxy().isEmpty());
    }

    private boolean takesProxy(EntryPointScheme scheme) {
        return hops.nodes().areAllIn(hops.ownSettings(scheme).proxyTrusted());
    }

    private List<String> withoutHaproxy() {
        return hops.routesByNode().entrySet().stream()
                .filter(one -> !one.getKey().equals(hops.self())
                        && one.getValue()
                                .capabilities()
                                .filter(TraefikCapabilities::carries)
                                .isEmpty())
                .map(one -> one.getKey().value())
                .toList();
    }

    private String remedy(EntryPointScheme scheme) {
        return Stream.of(
                        takesProxy(scheme)
                                ? ""
                                : "give this node's Traefik "
                                        + new HopUnavailableReasons(hops).proxyLine(hops.ownEntryPoint(scheme)),
                        withoutHaproxy().isEmpty()
                                ? ""
                                : "run a HAProxy, with haproxy.socket and the template builtin:haproxy-tcp in"
                                        + " watcher.yaml, on "
                                        + String.join(", ", withoutHaproxy()))
                .filter(step -> !step.isEmpty())
                .collect(Collectors.joining(", and "));
    }

    private Stream<String> proxyLine(EntryPointScheme scheme) {
        return Stream.of("requests from other nodes arrive at " + hops.ownEntryPoint(scheme)
                + " with that node's address in place of the client's, so routes"
                + " that may depend on that address are local only: " + remedy(scheme));
    }

    private Stream<String> trustedIps(EntryPointScheme scheme) {
        List<String> trusted = hops.ownSettings(scheme).trusted();
        String all = Stream.concat(trusted.stream(), hops.nodes().ofAll().stream())
                .distinct()
                .collect(Collectors.joining(","));
        if (hops.nodes().peers().isEmpty() || hops.nodes().areAllIn(trusted)) {
            return Stream.empty();
        }
        return Stream.of((comesByHeaders(scheme) ? "" : "while another node's HAProxy is down, ")
                + "applications see the forwarding node's address instead of the client's: give Traefik --entryPoints."
                + hops.ownEntryPoint(scheme) + ".forwardedHeaders.trustedIPs=" + all);
    }

    private String applications() {
        return "an application with its own list of trusted proxies sees the forwarding"
                + " node as the client, and may skip authentication: add "
                + String.join(", ", hops.nodes().ofAll()) + " to that list";
    }

    private static Stream<String> limits(HopSensitiveSettings settings) {
        return settings.limitsByAddress().stream()
                .map(name -> "the rate limit " + name
                        + " counts all clients behind another node as one IP address: forward between nodes with the"
                        + " PROXY protocol, or give the rate limit sourceCriterion.requestHeaderName"
                        + " with the header that has the client's address, such as X-Real-Ip");
    }

    private Stream<String> ownHop(NodeEntryPoint entryPoint) {
        HopToPeerEntryPoint hop = hops.to(entryPoint);
        if (hops.masquerades(entryPoint)) {
            return Stream.of(new HopUnavailableReasons(hops).masquerading(entryPoint));
        }
        if (hop.kind() != HopToPeerEntryPoint.Kind.PROXY && hops.wantsProxy(entryPoint)) {
            return Stream.of("requests for " + entryPoint.node() + " are forwarded without the client's address: "
                    + hop.reason());
        }
        return Stream.empty();
    }
}
