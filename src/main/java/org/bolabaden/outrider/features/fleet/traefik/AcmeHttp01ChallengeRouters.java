package org.bolabaden.outrider.features.fleet.traefik;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElementKind;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The routers that lead a CA's HTTP-01 challenges to Outrider. They exist only while a node of the fleet orders, and
 * only for the names that it orders, so that a container or a resolver that gets certificates of its own is left alone.
 * One router is for HTTP, and one for HTTPS in case HTTP is redirected. {@link AcmeChallengeReachability} says when a
 * TCP router is needed too.
 *
 * @param names valid host names
 * @param listener where Outrider answers challenges
 * @param validating whether the CA is about to validate an order that has to go round a
 *     {@link AcmeChallengeReachability.Barrier}
 * @param nodes the IP addresses of the nodes, whose checks must go on reaching Traefik meanwhile
 */
public record AcmeHttp01ChallengeRouters(
        AcmeChallengeReachability reachability,
        List<String> names,
        Endpoint listener,
        boolean validating,
        List<String> nodes)
        implements OutriderOwnedRouters {
    private static final String NAME = ":acme:order";
    private static final String ALL = "HostSNI(`*`)";

    @Override
    public OutriderOwnedRouterFile file() {
        return OutriderOwnedRouterFile.ORDERS;
    }

    @Override
    public String text() {
        String rule = names.stream()
                .map(OutriderOwnedRouter::hostByPattern)
                .collect(Collectors.joining(" || ", "PathPrefix(`" + AcmeChallengeRelayRouters.PATH + "`) && (", ")"));
        boolean oldRules = reachability.running().oldRules().orElse(true);
        OutriderOwnedRouter.Route route = OutriderOwnedRouter.http(NAME, rule, reachability.priority(), NAME);
        OutriderOwnedRouter plain = reachability.plainEntryPoints().isEmpty()
                ? route.atDefaultEntryPoints()
                : route.at(reachability.plainEntryPoints());
        RouterYamlBuilder file = new RouterYamlBuilder(
                        "while the fleet orders certificates for these names, it answers their challenges.")
                .add(plain.inNewSyntax(oldRules))
                .add(OutriderOwnedRouter.http(NAME + ":tls", rule, reachability.priority(), NAME)
                        .at(List.of(reachability.secure()))
                        .withTls()
                        .inNewSyntax(oldRules))
                .define(ConfigElementKind.HTTP_SERVICE, NAME, servers("url", "http://" + listener));
        reachability.takenEntryPoint().ifPresent(entryPoint -> take(file, entryPoint, ALL));
        if (validating && reachability.barrier() != AcmeChallengeReachability.Barrier.NONE) {
            reachability.freeEntryPoint().ifPresent(entryPoint -> take(file, entryPoint, allButTheNodes()));
        }
        return file.text();
    }

    private void take(RouterYamlBuilder file, String entryPoint, String rule) {
        file.add(OutriderOwnedRouter.tcp(NAME, rule, 1, NAME).at(List.of(entryPoint)))
                .define(ConfigElementKind.TCP_SERVICE, NAME, servers("address", listener.toString()));
    }

    private String allButTheNodes() {
        return Stream.concat(Stream.of("127.0.0.1", "::1"), nodes.stream())
                .distinct()
                .sorted()
                .map(address -> " && !ClientIP(`" + address + "`)")
                .collect(Collectors.joining("", ALL, ""));
    }

    private static Map<String, ?> servers(String key, String address) {
        return Map.of("loadBalancer", Map.of("servers", List.of(Map.of(key, address))));
    }
}
