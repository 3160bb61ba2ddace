package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.HopSensitiveSettings;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;

/**
 * Finds the settings of this node's Traefik that will fail for clients who come through another node, by either hop,
 * and says what to set. Pure.
 *
 * @param settings Traefik's settings
 * @param tlsChallenge true if one of its resolvers uses TLS-ALPN-01
 * @param hasResolver true if it gets certificates for the names of other nodes
 */
public record TraefikHopRemedies(HopSensitiveSettings settings, boolean tlsChallenge, boolean hasResolver) {
    /** Returns one line for each remedy. A node without peers gets none. */
    public List<String> lines(HopChoices hops) {
        if (hops.nodes().peers().isEmpty()) {
            return List.of();
        }
        return Stream.of(
                        certificates(),
                        new ClientIpRemedies(hops).lines(settings),
                        uploads(hops),
                        encodedCharacters(hops))
                .flatMap(Function.identity())
                .toList();
    }

    private Stream<String> certificates() {
        List<String> lines = new ArrayList<>();
        settings.ownChallenges()
                .forEach(entryPoint -> lines.add("ACME HTTP-01 challenges fail whenever the CA connects to"
                        + " another node:"
                        + " set allowACMEByPass: true on Traefik's entry point " + entryPoint));
        if (tlsChallenge) {
            lines.add("ACME TLS-ALPN-01 challenges fail whenever the CA connects to another node:"
                    + " give Traefik's resolver a dnsChallenge or an httpChallenge in place of its tlsChallenge");
        }
        if (!hasResolver && !settings.resolvers().isEmpty()) {
            lines.add("this node requests no certificates for the other nodes' host names:"
                    + " set traefik.https_entrypoint and cert_resolver in watcher.yaml, to match your labels: "
                    + settings.resolvers().getFirst());
        }
        return lines.stream();
    }

    private Stream<String> uploads(HopChoices hops) {
        return settings.readTimeout().stream()
                .flatMap(own -> hops.routesByNode().entrySet().stream()
                        .filter(one -> !one.getValue().routes().isEmpty()
                                && one.getValue()
                                        .readTimeout()
                                        .map(theirs -> theirs.toSeconds() > own.toSeconds())
                                        .orElse(true))
                        .map(one -> "uploads for containers on " + one.getKey() + " time out on this node after "
                                + own.toSeconds()
                                + " s: set"
                                + " transport.respondingTimeouts.readTimeout of Traefik's entry point to "
                                + one.getValue()
                                        .readTimeout()
                                        .orElse(Duration.ZERO)
                                        .toSeconds() + "s, as on that node"));
    }

    private static Stream<String> encodedCharacters(HopChoices hops) {
        return hops.entryPoints()
                .filter(entryPoint -> hops.hasRoutes(entryPoint.node(), entryPoint.scheme()))
                .flatMap(entryPoint -> {
                    List<String> refused = new ArrayList<>(
                            hops.ownSettings(entryPoint.scheme()).refusedCharacters());
                    refused.removeAll(hops.settingsOf(entryPoint).refusedCharacters());
                    return refused.stream()
                            .limit(1)
                            .map(any -> "this node refuses encoded characters in paths that " + entryPoint.node()
                                    + " allows for its containers: give"
                                    + " Traefik "
                                    + refused.stream()
                                            .map(key -> "--entryPoints." + hops.ownEntryPoint(entryPoint.scheme())
                                                    + ".http.encodedCharacters." + key + "=true")
                                            .collect(Collectors.joining(" ")));
                });
    }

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
                lines.add(
                        "without a HAProxy, " + String.join(", ", byHeaders) + " can tell the client's address only in"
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
                    .map(scheme ->
                            "nodes " + having + " HAProxy do not serve this node's sites, since they cannot tell it"
                                    + " the client's address: give Traefik "
                                    + new HopUnavailableReasons(hops)
                                            .line(
                                                    new NodeEntryPoint(hops.self(), scheme),
                                                    key,
                                                    trusted.apply(hops.ownSettings(scheme))))
                    .toList();
        }
    }
}
