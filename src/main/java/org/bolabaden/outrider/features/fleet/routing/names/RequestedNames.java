package org.bolabaden.outrider.features.fleet.routing.names;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;

/**
 * Every name and port that anything asks for, whether it is served or not. Immutable and pure.
 *
 * <p>A peer reports only the routers that its Traefik serves. So a router that Traefik has refused, and
 * {@code tls.domains}, are in the table of their own node alone.
 */
public record RequestedNames(List<RequestedName> rows) {

    /** The table of a plan that is made without a routing decision. */
    public static final RequestedNames EMPTY = new RequestedNames(List.of());

    static final int HTTP = 80;
    static final int HTTPS = 443;

    public static RequestedNames of(Stream<RequestedName> rows) {
        return new RequestedNames(rows.distinct()
                .sorted(Comparator.comparing(RequestedName::host).thenComparingInt(RequestedName::port))
                .toList());
    }

    /** Returns the requests for exactly this host, in any case. */
    public List<RequestedName> forHost(String host) {
        return rows.stream().filter(row -> row.host().equalsIgnoreCase(host)).toList();
    }

    /** Returns what the services of services.yaml ask for. */
    public static Stream<RequestedName> written(Registry registry) {
        return registry.services().values().stream()
                .filter(service -> !service.isFollowed())
                .flatMap(service -> {
                    List<String> hosts = service.hosts().stream()
                            .map(host -> host.text().toLowerCase(Locale.ROOT))
                            .toList();
                    List<Integer> ports =
                            service.port().isPresent() ? List.of(service.port().getAsInt()) : List.of(HTTP, HTTPS);
                    return (hosts.isEmpty() ? Stream.of("") : hosts.stream())
                            .flatMap(host -> ports.stream()
                                    .map(port -> new RequestedName(
                                            host,
                                            port,
                                            RequestedName.Source.SERVICES_YAML,
                                            Optional.empty(),
                                            service.name().value(),
                                            Optional.empty())));
                });
    }
}
