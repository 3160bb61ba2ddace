package org.bolabaden.outrider.features.fleet.traefik.model;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Finds the servers of a service, through the services that it hands its requests to. Pure.
 *
 * @param services Traefik's services of one protocol, by their full names
 */
public record NestedServiceServerFinder(Map<String, TraefikService> services) {
    /** The scheme that the address of a TCP server gets. */
    public static final String TCP = "tcp";

    /** Returns the URLs of all servers that the service may use. */
    public List<URI> servers(String service) {
        return urls(service, TraefikService::children, new HashSet<>());
    }

    /** Returns the URLs of the servers that get requests while none fails: those of a fallback are left out. */
    public List<URI> firstServers(String service) {
        return urls(service, NestedServiceServerFinder::firstChildren, new HashSet<>());
    }

    private static List<String> firstChildren(TraefikService service) {
        return service.type().equals("failover")
                ? List.of(service.qualify(
                        service.definition().at("failover", "service").text()))
                : service.children();
    }

    private List<URI> urls(String name, Function<TraefikService, List<String>> children, Set<String> seen) {
        TraefikService service = services.get(name);
        if (service == null || !seen.add(name)) {
            return List.of();
        }
        List<URI> urls = new ArrayList<>();
        String scheme = service.protocol() == Protocol.HTTP ? "" : TCP + "://";
        service.servers().forEach(url -> parse(scheme + url).ifPresent(urls::add));
        children.apply(service).forEach(child -> urls.addAll(urls(child, children, seen)));
        return List.copyOf(urls);
    }

    /** Returns empty for a text that names no host and port. */
    public static Optional<URI> parse(String text) {
        try {
            URI url = URI.create(text);
            return url.getRawAuthority() != null && Endpoint.of(url).port() > 0 ? Optional.of(url) : Optional.empty();
        } catch (IllegalArgumentException nowhere) {
            return Optional.empty();
        }
    }
}
