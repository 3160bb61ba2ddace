package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElement;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChain;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikService;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/** Says what keeps a router from being passed through, whichever of its names is asked for. Pure. */
record RouterPassthroughEligibility(TraefikConfig config, RouterChainResolver chains, Optional<String> clients) {

    /**
     * Returns the reasons why the TCP router, or a part of it, yields no server name that this node could announce to
     * its peers.
     */
    Stream<String> unclaimed(Router router) {
        if (!router.enabled()) {
            return Stream.of("Traefik found an error in this router, and does not serve it");
        }
        if (router.rule().isEmpty()) {
            return Stream.of("its rule cannot be read: " + router.ruleFault().orElse(""));
        }
        if (router.tlsOptions().isEmpty()) {
            return Stream.of("it is a TCP router without TLS, so its connections have no server name;"
                    + " to serve its port on all nodes, use a tcp service in services.yaml or the label"
                    + " outrider.tcp (outrider.tcp.public opens the port to the internet)");
        }
        Stream<String> unnamed = router.rule().orElseThrow().takesUnnamedHosts()
                ? Stream.of("its rule is a catch-all or a pattern; only a name in HostSNI is passed through")
                : Stream.empty();
        return Stream.concat(
                unnamed,
                router.entryPoints().stream()
                        .flatMap(name -> Stream.ofNullable(config.entryPoints().get(name)))
                        .flatMap(one -> PassthroughEntryPoint.whyUnpaired(one, config, clients).stream()));
    }

    /** Returns why the router is not shared, so that the other nodes must close the connections for its names. */
    Optional<String> kept(Router router) {
        if (router.protocol() == Protocol.HTTP) {
            boolean internal =
                    router.service().endsWith("@internal") && !router.service().equals("noop@internal");
            return internal
                    ? Optional.of(router.shortName() + " leads to Traefik's own service " + router.service())
                    : Optional.empty();
        }
        return Stream.<Stream<? extends ConfigElement>>of(
                        Stream.of(router),
                        chainsOf(router).flatMap(chain -> chain.middlewares().stream()),
                        services(router))
                .<ConfigElement>flatMap(elements -> elements)
                .filter(element -> !element.unknownKeys().isEmpty())
                .findFirst()
                .map(element -> element.name() + " has a key that Outrider does not know ("
                        + String.join(", ", element.unknownKeys()) + ")");
    }

    /**
     * Describes what keeps clients away from the router's container, without the settings in which copies may differ.
     */
    Stream<String> accessControl(Router router) {
        Stream<String> middlewares = chainsOf(router)
                .flatMap(chain -> chain.middlewares().stream())
                .filter(Middleware::controlsAccess)
                .map(middleware -> Stream.concat(
                                Stream.of(middleware.type().replace("ipwhitelist", "ipallowlist")),
                                middleware.settings().at("sourceRange").texts().stream()
                                        .sorted())
                        .collect(Collectors.joining(" ")));
        Stream<String> certificate = router.tlsOptions().stream()
                .flatMap(name -> Stream.ofNullable(config.tlsOptions().get(name)))
                .filter(options -> router.protocol() == Protocol.TCP && options.asksForClientCertificate())
                .map(_ -> "a client certificate");
        return Stream.concat(middlewares, certificate);
    }

    /** Returns true if a TCP router may judge or count clients by their address, or tell it to its container. */
    boolean usesClientAddress(Router router) {
        return router.rule().map(Rule::usesClientIp).orElse(true)
                || kept(router).isPresent()
                || chainsOf(router).anyMatch(chain -> !chain.middlewares().isEmpty())
                || services(router)
                        .map(service -> service.definition().at("loadBalancer"))
                        .anyMatch(balancer -> balancer.at("proxyProtocol").exists()
                                || !balancer.at("serversTransport").text().isEmpty());
    }

    /** Returns true if Traefik has no server for the router, or considers all of them down. */
    boolean isDown(Router router) {
        List<TraefikService> balancers = services(router)
                .filter(service -> service.type().equals("loadbalancer"))
                .toList();
        return !balancers.isEmpty() && balancers.stream().allMatch(RouterPassthroughEligibility::isDown);
    }

    private static boolean isDown(TraefikService service) {
        List<TraefikConfigTree> states = service.definition().at("serverStatus").items();
        return service.servers().isEmpty()
                || (!states.isEmpty()
                        && states.stream().allMatch(state -> state.text().equals("DOWN")));
    }

    /** The addresses of the router's containers; names are left out, since only Traefik's network may know them. */
    Stream<Endpoint> containers(Router router) {
        return services(router)
                .flatMap(service -> service.servers().stream())
                .flatMap(RouterPassthroughEligibility::address);
    }

    private static Stream<Endpoint> address(String server) {
        try {
            return Stream.of(Endpoint.of(URI.create(server.contains("://") ? server : "tcp://" + server)))
                    .filter(address -> HostName.isAddress(address.host()));
        } catch (IllegalArgumentException noAddress) {
            return Stream.empty();
        }
    }

    private Stream<TraefikService> services(Router router) {
        return chainsOf(router).flatMap(chain -> chain.services().stream());
    }

    private Stream<RouterChain> chainsOf(Router router) {
        return router.entryPoints().stream().limit(1).flatMap(name -> chains.chainsOf(router, name).stream());
    }
}
