package org.bolabaden.outrider.features.fleet.routing.names;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/**
 * Lists the names and ports that the routers of this node's Traefik ask for. Pure.
 *
 * @param clients the entry points for clients
 */
record RouterRequestedHosts(NodeName self, TraefikConfig traefik, TraefikEntryPointNames clients) {

    /**
     * Returns the rows for the {@link RequestedNames}.
     *
     * @param refusals gives Outrider's reason for refusing a router its host
     */
    Stream<RequestedName> all(BiFunction<Router, String, Optional<String>> refusals) {
        Stream<Router> routers =
                Stream.concat(traefik.http().routers().values().stream(), traefik.tcp().routers().values().stream());
        return Stream.concat(
                routers.filter(router -> !router.provider().equals("internal")).flatMap(router -> of(router, refusals)),
                traefik.entryPoints().values().stream()
                        .flatMap(one -> domains(
                                one.definition().at("http", "tls"),
                                Stream.of(port(one)),
                                one.name(),
                                Optional.empty())));
    }

    private Stream<RequestedName> of(Router router, BiFunction<Router, String, Optional<String>> refusals) {
        Optional<String> error = router.refusal().map(why -> "Traefik refuses it: " + why);
        Set<String> named = Rule.readOrGuess(router.ruleText()).hosts();
        RequestedName.Source source =
                router.protocol() == Protocol.HTTP ? RequestedName.Source.HTTP_ROUTER : RequestedName.Source.TCP_ROUTER;
        Stream<RequestedName> hosts = (named.isEmpty() ? Stream.of("") : named.stream())
                .flatMap(host -> ports(router)
                        .map(port -> new RequestedName(
                                host,
                                port,
                                source,
                                Optional.of(self),
                                router.shortName(),
                                error.or(() -> refusals.apply(router, host)))));
        return Stream.concat(hosts, domains(router.definition().at("tls"), ports(router), router.shortName(), error));
    }

    private Stream<RequestedName> domains(
            TraefikConfigTree tls, Stream<Integer> ports, String requester, Optional<String> refusal) {
        List<String> names = tls.at("domains").items().stream()
                .flatMap(domain ->
                        Stream.concat(Stream.of(domain.at("main").text()), domain.at("sans").texts().stream()))
                .filter(name -> !name.isEmpty())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
        return ports.flatMap(port -> names.stream()
                .map(name -> new RequestedName(
                        name, port, RequestedName.Source.TLS_DOMAINS, Optional.of(self), requester, refusal)));
    }

    private Stream<Integer> ports(Router router) {
        List<Integer> ports = router.entryPoints().stream()
                .flatMap(name -> Stream.ofNullable(traefik.entryPoints().get(name)))
                .map(this::port)
                .toList();
        return ports.isEmpty() ? Stream.of(0) : ports.stream();
    }

    private int port(EntryPoint entryPoint) {
        return Stream.of(EntryPointScheme.values())
                .filter(scheme -> clients.of(scheme).equals(Optional.of(entryPoint.name())))
                .map(ContainerRequestedHosts::port)
                .findFirst()
                .orElse(entryPoint.port());
    }
}
