package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChain;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikService;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The container behind a route of this node, as its Traefik describes it.
 *
 * @param kind what Traefik does with the route's requests
 * @param ports the addresses of the servers that Traefik considers healthy
 * @param login whether a middleware may answer in the container's place
 * @param mayWake whether a middleware may start the container for a request, as Sablier does
 * @param service the full name of Traefik's service with the servers; empty if that is not known
 * @param tls whether Traefik speaks TLS to the servers
 * @param remembers whether a middleware may judge a request by earlier ones that only this Traefik has seen, as a rate
 *     limit does
 * @param localNames the requests for local-only hosts that lead to the same service, as for a per-node name
 */
public record RouteContainer(
        Kind kind,
        List<Endpoint> ports,
        boolean login,
        boolean mayWake,
        String service,
        boolean tls,
        boolean remembers,
        List<HopConfig.Closed> localNames) {
    private static final Set<String> CALL_OUT = Set.of("plugin", "forwardauth");
    private static final Set<String> REMEMBER = Set.of("ratelimit", "inflightreq", "digestauth", "plugin");

    public RouteContainer {
        ports = List.copyOf(ports);
        localNames = List.copyOf(localNames);
    }

    /** What Traefik does with the route's requests. */
    public enum Kind {
        /** Traefik sends the requests to servers, and answers 503 if none is healthy. */
        SERVERS,
        /** Traefik answers the requests itself, as with a redirect. */
        INTERNAL,
        /** Traefik's API does not show where the requests go. */
        UNKNOWN
    }

    static RouteContainer of(List<RouterChain> chains) {
        List<TraefikService> services = chains.stream()
                .filter(chain -> !chain.services().isEmpty())
                .map(chain -> chain.services().getLast())
                .toList();
        List<String> urls = services.stream()
                .flatMap(service -> service.healthyServers().stream())
                .toList();
        List<Endpoint> ports = urls.stream().flatMap(url -> port(url).stream()).toList();
        return new RouteContainer(
                ports.size() == urls.size() ? kind(services) : Kind.UNKNOWN,
                ports.stream().distinct().sorted().toList(),
                HeaderHopPolicy.authOf(chains) != AuthMiddlewarePresence.NONE,
                chains.stream()
                        .flatMap(chain -> chain.middlewares().stream())
                        .anyMatch(middleware -> CALL_OUT.contains(middleware.type())),
                services.stream().findFirst().map(TraefikService::name).orElse(""),
                urls.stream().anyMatch(url -> url.startsWith("https:")),
                chains.stream()
                        .flatMap(chain -> chain.middlewares().stream())
                        .anyMatch(middleware -> REMEMBER.contains(middleware.type())),
                List.of());
    }

    RouteContainer withLocalNames(List<HopConfig.Closed> names) {
        return new RouteContainer(kind, ports, login, mayWake, service, tls, remembers, names);
    }

    private static Kind kind(List<TraefikService> services) {
        List<String> types =
                services.stream().map(TraefikService::type).distinct().toList();
        if (types.equals(List.of("internal"))) {
            return Kind.INTERNAL;
        }
        return types.equals(List.of("loadbalancer")) ? Kind.SERVERS : Kind.UNKNOWN;
    }

    private static Optional<Endpoint> port(String url) {
        try {
            return Optional.of(URI.create(url))
                    .filter(parsed -> parsed.getRawAuthority() != null)
                    .map(Endpoint::of);
        } catch (IllegalArgumentException nowhere) {
            return Optional.empty();
        }
    }

    /** Returns the first server that is given by IP address. A name may be one that only Traefik's network resolves. */
    public Optional<Endpoint> address() {
        return ports.stream().filter(port -> HostName.isAddress(port.host())).findFirst();
    }

    /** Returns this container as one that no check reaches, so that its ports alone tell of it. */
    public RouteContainer shielded() {
        return new RouteContainer(kind, ports, true, mayWake, service, tls, remembers, localNames);
    }

    /** Without a request, the closed port of a container that may sleep says nothing. */
    RouteContainer neverProbed() {
        return mayWake
                ? new RouteContainer(Kind.UNKNOWN, ports, login, true, service, tls, remembers, localNames)
                : this;
    }
}
