package org.bolabaden.outrider.registry;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A host and a path that a service answers for. Both edges and {@code explain} go by the order of these.
 *
 * @param path with all below it, or alone if it ends with {@code $}; empty: all
 */
public record HostClaim(Service service, HostPattern host, String path) {
    /** Who takes a request that several would: the closest host, and of that the longest path. */
    public static final Comparator<HostClaim> CLOSEST_FIRST = Comparator.comparing(
                    HostClaim::host, HostPattern.CLOSEST_FIRST)
            .thenComparing(claim -> -claim.path.length());

    /** Those of a service. A host that is only redirected is claimed whole. */
    public static List<HostClaim> of(Service service) {
        Site site = service.site();
        return service.hosts().stream()
                .flatMap(host -> (site.reach().paths().isEmpty()
                                        || site.changes().redirects().containsKey(host.text())
                                ? Stream.of("")
                                : site.reach().paths().stream())
                        .map(path -> new HostClaim(service, host, path)))
                .toList();
    }

    /** The service of that name, or else the one that gets a request for {@code example.org/api/users}. */
    public static Optional<Service> find(Collection<Service> services, String asked) {
        String place = asked.replaceFirst("^https?://", "").replaceFirst("[?#].*", "");
        String host = place.replaceFirst("/.*", "");
        return services.stream()
                .filter(service -> service.isCalled(asked))
                .findFirst()
                .or(() -> services.stream()
                        .flatMap(service -> of(service).stream())
                        .filter(claim -> claim.host.takes(host) && claim.covers(place.substring(host.length())))
                        .min(CLOSEST_FIRST)
                        .map(HostClaim::service));
    }

    /** Whether that path is its own, or below it. */
    public boolean covers(String other) {
        if (isExact(path)) {
            return stem(other).equals(stem(path)) || other.equals(stem(path) + "/");
        }
        return stem(other).equals(path) || other.startsWith(path + "/");
    }

    /** Whether nothing below that path is meant. */
    public static boolean isExact(String path) {
        return path.endsWith("$");
    }

    /** That path without its {@code $}; empty of the root. */
    public static String stem(String path) {
        return isExact(path) ? path.substring(0, path.length() - 1) : path;
    }

    /** Whether its service may keep somebody out. */
    public boolean isGuarded() {
        return service.site().isGuarded() || service.middlewares().isPresent();
    }
}
