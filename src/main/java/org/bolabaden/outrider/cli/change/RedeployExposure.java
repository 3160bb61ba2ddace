package org.bolabaden.outrider.cli.change;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.report.api.json.DiscoveredRoutesJson;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.LabelDeclaredRouter;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.SiteTitle;
import org.bolabaden.outrider.support.names.HostName;

/**
 * What a redeployment can neither hold nor drain, although its containers serve it. Pure.
 *
 * @param containers the containers that may be replaced
 * @param entryPoints those at which requests can wait; empty without discovery
 * @param authServers the auth servers of each host of this node, as {@code HOST:PORT}
 */
record RedeployExposure(
        RedeployAffectedBackends target,
        List<Container> containers,
        List<DiscoveredRoutesJson.Home> localOnly,
        List<String> entryPoints,
        Map<String, Set<String>> authServers) {

    /**
     * Clients that fail if their container is replaced, and that no counter of this node shows.
     *
     * @param containers the names of their containers; empty if these are unknown
     */
    record Unheld(String sentence, Set<String> containers) {}

    /** Returns each router and port that no service of the target covers, and the sites that depend on a container. */
    Stream<Unheld> besideTheServices() {
        return containers.stream()
                .flatMap(container -> Stream.concat(uncovered(container), dependents(container))
                        .map(what -> new Unheld(
                                what + " cannot be held; they fail while " + container.place() + " is replaced",
                                Set.of(container.place()))))
                .distinct();
    }

    /** Returns the clients of one of the target's services. */
    Unheld ofService(String name, String why) {
        RedeployAffectedBackends service = target.only(one -> one.name().equals(name));
        Set<String> named = RedeployAffectedBackends.containersOf(service.services().stream());
        return new Unheld(
                "the requests for " + target.titles(List.of(name)) + " cannot be held: " + why,
                containers.stream()
                        .filter(container -> named.isEmpty()
                                ? publishedPorts(container).anyMatch(service::hasPort)
                                : named.contains(container.place()))
                        .map(Container::place)
                        .collect(Collectors.toSet()));
    }

    private Stream<String> uncovered(Container container) {
        Stream<String> local = localOnly.stream()
                .filter(home -> !home.router().matches(".*@(file|internal)"))
                .filter(home ->
                        ReplacedContainers.hasRouter(container, home.router().replaceFirst("@.*", "")))
                .map(home -> "the requests of the local-only router " + home.router());
        Stream<String> others = LabelDeclaredRouter.of(container)
                .filter(router -> !isCovered(router))
                .filter(router -> router.protocol() != Protocol.HTTP
                        || localOnly.stream().noneMatch(home -> home.router().startsWith(router.name() + "@")))
                .map(router -> "the connections of the " + router.protocol() + " router " + router.name());
        Stream<String> ports = publishedPorts(container)
                .filter(port -> !target.hasPort(port))
                .map(port -> "the connections to the published port " + port);
        return Stream.of(local, others, ports).flatMap(Function.identity());
    }

    /** A host with client certificates is no HTTP service, since its connections are passed through. */
    private boolean isCovered(LabelDeclaredRouter router) {
        List<String> hosts = Rule.readOrGuess(router.rule()).hosts().stream()
                .filter(HostName::isValid)
                .toList();
        Stream<String> served = target.services().stream()
                .filter(service -> service.section().equals("http"))
                .flatMap(service ->
                        Stream.concat(Stream.of(SiteTitle.hostOf(service.name())), service.aliases().stream()));
        Stream<String> asked = router.container().label(router.prefix() + "entrypoints").stream()
                .flatMap(names -> Stream.of(names.split(",")));
        return router.protocol() == Protocol.HTTP
                && (hosts.isEmpty() || served.anyMatch(hosts::contains))
                && (entryPoints.isEmpty() || asked.map(String::strip).allMatch(entryPoints::contains));
    }

    /** A site that asks its auth server by a site's name has its question held like any request. */
    private Stream<String> dependents(Container container) {
        List<String> own = target.names().stream().map(SiteTitle::hostOf).toList();
        return authServers.entrySet().stream()
                .filter(site -> !own.contains(site.getKey()))
                .filter(site -> site.getValue().stream()
                        .anyMatch(server -> server.startsWith(container.name() + ":")
                                || server.startsWith(container.place() + ":")
                                || publishedPorts(container).anyMatch(port -> server.endsWith(":" + port))))
                .map(site -> "the logins of " + site.getKey())
                .sorted();
    }

    private static Stream<String> publishedPorts(Container container) {
        return container.ports().stream()
                .filter(port -> port.published() > 0)
                .map(port -> String.valueOf(port.published()));
    }
}
