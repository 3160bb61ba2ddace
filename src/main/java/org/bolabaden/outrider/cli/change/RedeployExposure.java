package org.bolabaden.outrider.cli.change;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.docker.Container;
import org.bolabaden.outrider.fleet.docker.LabelDeclaredRouter;
import org.bolabaden.outrider.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.fleet.traefik.model.SiteTitle;
import org.bolabaden.outrider.report.api.json.DiscoveredRoutesJson;

/**
 * What a redeployment can neither hold nor drain, although its containers serve it. Pure.
 *
 * @param containers the containers that may be replaced
 * @param authServers the auth servers of each host of this node, as {@code HOST:PORT}
 */
record RedeployExposure(
        RedeployAffectedBackends target,
        List<Container> containers,
        List<DiscoveredRoutesJson.Home> localOnly,
        Map<String, Set<String>> authServers) {

    /** Returns one sentence for each router and port that no service of the target covers, and one for the dependent sites. */
    List<String> warnings() {
        Stream<String> dependents = dependents().isEmpty()
                ? Stream.empty()
                : Stream.of("it is the auth server of " + String.join(", ", dependents())
                        + ", whose clients get errors while it is replaced");
        return Stream.concat(containers.stream().flatMap(this::uncovered).distinct(), dependents)
                .toList();
    }

    private Stream<String> uncovered(Container container) {
        Stream<String> local = localOnly.stream()
                .filter(home -> !home.router().matches(".*@(file|internal)"))
                .filter(home ->
                        ReplacedContainers.hasRouter(container, home.router().replaceFirst("@.*", "")))
                .map(home -> "the requests of the local-only router " + home.router());
        Stream<String> tcp = LabelDeclaredRouter.of(container)
                .filter(router -> router.protocol() == Protocol.TCP)
                .map(router -> "the connections of the TCP router " + router.name());
        Stream<String> ports = publishedPorts(container)
                .filter(port -> target.backends().stream()
                        .map(RedeployAffectedBackends::portOf)
                        .noneMatch(port::equals))
                .map(port -> "the connections to the published port " + port);
        return Stream.of(local, tcp, ports)
                .flatMap(Function.identity())
                .map(what -> what + " cannot be held; they fail while " + container.place() + " is replaced");
    }

    private static Stream<String> publishedPorts(Container container) {
        return container.ports().stream()
                .filter(port -> port.published() > 0)
                .map(port -> String.valueOf(port.published()));
    }

    /** Returns the other sites that ask one of the containers whether a client may enter. */
    List<String> dependents() {
        Set<String> own = target.names().stream().map(SiteTitle::hostOf).collect(Collectors.toSet());
        Set<String> hosts = Stream.concat(
                        own.stream(), containers.stream().flatMap(one -> Stream.of(one.name(), one.place())))
                .collect(Collectors.toSet());
        Set<String> ports = Stream.concat(
                        containers.stream().flatMap(RedeployExposure::publishedPorts),
                        target.services().stream().flatMap(service -> service.port().map(String::valueOf).stream()))
                .collect(Collectors.toSet());
        return authServers.entrySet().stream()
                .filter(site -> !own.contains(site.getKey()))
                .filter(site -> site.getValue().stream().anyMatch(server -> {
                    int colon = server.lastIndexOf(':');
                    return hosts.contains(server.substring(0, colon)) || ports.contains(server.substring(colon + 1));
                }))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
