package org.bolabaden.outrider.core.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.HostPattern;

/**
 * A host and a path that a service serves. HAProxy, Traefik and {@code explain} all follow the order of these claims.
 *
 * @param path matches itself and everything below it, or only itself if it ends with {@code $}; "" matches all paths
 */
public record HostPathRoute(Service service, HostPattern host, String path) {
    /** Decides which service gets a request that several match: the most specific host first, then the longest path. */
    public static final Comparator<HostPathRoute> CLOSEST_FIRST = Comparator.comparing(
                    HostPathRoute::host, HostPattern.CLOSEST_FIRST)
            .thenComparingInt(route -> -route.path.length());

    /**
     * Returns each pair of host and path that a service serves. A host that is redirected gets one pair, for all its
     * paths.
     */
    public static List<HostPathRoute> of(Service service) {
        Site site = service.site();
        return service.hosts().stream()
                .flatMap(host -> (site.reach().paths().isEmpty()
                                        || site.changes().redirects().containsKey(host.text())
                                ? Stream.of("")
                                : site.reach().paths().stream())
                        .map(path -> new HostPathRoute(service, host, path)))
                .toList();
    }

    /**
     * Returns the service with this name, or else the one that would get a request such as
     * {@code example.org/api/users}.
     */
    public static Optional<Service> find(Collection<Service> services, String asked) {
        String place = asked.replaceFirst("^https?://", "").replaceFirst("[?#].*", "");
        String host = place.replaceFirst("/.*", "");
        return services.stream()
                .filter(service -> service.isCalled(asked))
                .findFirst()
                .or(() -> services.stream()
                        .flatMap(service -> of(service).stream())
                        .filter(route -> route.host.takes(host) && route.covers(place.substring(host.length())))
                        .min(CLOSEST_FIRST)
                        .map(HostPathRoute::service));
    }

    /** Returns whether the given path equals this path, or lies below it if this path does not end with {@code $}. */
    public boolean covers(String other) {
        if (isExact(path)) {
            return stem(other).equals(stem(path)) || other.equals(stem(path) + "/");
        }
        return stem(other).equals(path) || other.startsWith(path + "/");
    }

    /** Returns whether the path matches only itself, and nothing below it. */
    public static boolean isExact(String path) {
        return path.endsWith("$");
    }

    /** Returns the path without its trailing {@code $}. For the root path the result is "". */
    public static String stem(String path) {
        return isExact(path) ? path.substring(0, path.length() - 1) : path;
    }

    /**
     * Returns whether the service at this host and path may restrict access, by its own rules or by Traefik
     * middlewares.
     */
    public boolean isProtected() {
        return service.site().isProtected() || service.middlewares().isPresent();
    }
}
