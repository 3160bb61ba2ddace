package org.bolabaden.outrider.features.outputs.render.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.HostPathRoute;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.support.files.ProxyConfigQuoting;

/**
 * Builds the rules of Traefik's routers for services that share hosts. Pure.
 *
 * <p>Each rule excludes the more specific hosts and paths of other services: the rule for {@code example.org} excludes
 * another service's {@code example.org/admin}. So no priority has to order them. And if Traefik drops a router because
 * a middleware is missing, its requests do not fall through to a service without access control.
 */
public final class TraefikRules {
    // Both forms of a slash are matched: Traefik leaves an encoded slash as it is, but many backends decode it.
    private static final String SLASH = "(/|%2f)";
    private static final String DOTS = "PathRegexp(`(?i)" + SLASH + "[.]{1,2}(/|%2f|;|$)`)";

    private final Map<HostPattern, List<HostPathRoute>> withPaths = new HashMap<>();
    /**
     * The claims whose requests a wildcard's router must not take, although priorities alone would not prevent it. The
     * wildcard's rule excludes those that it overlaps. Every other claim has a router of a higher priority.
     */
    private final HostPathRouteIndex beforePatterns = new HostPathRouteIndex();

    /** Indexes the hosts and paths that the HTTP services serve, leaving out discovered services. */
    public TraefikRules(Collection<Service> services) {
        for (Service service : services) {
            if (service.section() == RegistrySection.HTTP && service.route().isEmpty()) {
                HostPathRoute.of(service).forEach(this::index);
            }
        }
    }

    private void index(HostPathRoute claim) {
        if (!claim.path().isEmpty()) {
            withPaths.computeIfAbsent(claim.host(), none -> new ArrayList<>()).add(claim);
        }
        // With a rate limit, a service's exact hosts may share the low-priority router of its wildcard hosts. Other
        // wildcards must then exclude them.
        if (claim.host().isWild() || claim.isProtected() || sharesOneRate(claim.service())) {
            beforePatterns.add(claim);
        }
    }

    /**
     * Returns true if the service's exact and wildcard hosts must share one router for the sake of its rate limit,
     * which Traefik counts separately for each router.
     */
    public static boolean sharesOneRate(Service service) {
        return service.site().access().rate().isPresent()
                && service.site().reach().paths().isEmpty()
                && service.hosts().stream().map(HostPattern::isWild).distinct().count() > 1;
    }

    /** Returns true if one of the service's hosts is routed by path, for this service or another. */
    boolean sharesAHost(Service service) {
        return !withPaths.isEmpty() && service.hosts().stream().anyMatch(withPaths::containsKey);
    }

    /** Returns the rule for the service's exact host names; empty if it has none. */
    public String ofNames(Service service) {
        return rule(service, false);
    }

    /** Returns the rule for the service's host patterns; empty if it has none. */
    String ofPatterns(Service service) {
        return rule(service, true);
    }

    /**
     * Returns the rule for the requests that must not reach a router from a container's labels: those for the service's
     * paths at its host names, in each spelling that a backend may read as such a path. Empty if it has no paths at a
     * host name.
     */
    String ofProtectedPaths(Service service) {
        return HostPathRoute.of(service).stream()
                .filter(claim -> !claim.host().isWild() && !claim.path().isEmpty())
                .map(claim -> "(" + like(claim.host()) + " && (" + DOTS + " || (" + spellings(claim.path())
                        + withoutCloser(claim) + ")))")
                .collect(Collectors.joining(" || "));
    }

    private String withoutCloser(HostPathRoute claim) {
        return withPaths.getOrDefault(claim.host(), List.of()).stream()
                .filter(other -> isBefore(other, claim))
                .map(other -> " && !(" + below(other.path()) + ")")
                .collect(Collectors.joining());
    }

    private String rule(Service service, boolean wild) {
        return HostPathRoute.of(service).stream()
                .filter(claim -> claim.host().isWild() == wild)
                .map(this::alone)
                .collect(Collectors.joining(" || "));
    }

    private String alone(HostPathRoute claim) {
        List<HostPathRoute> others = claim.host().isWild()
                ? beforePatterns.near(claim.host())
                : withPaths.getOrDefault(claim.host(), List.of());
        String rule = text(claim)
                + others.stream()
                        .filter(other -> isBefore(other, claim))
                        .map(other -> " && !(" + taken(other, claim.host()) + ")")
                        .collect(Collectors.joining());
        return rule.contains("&&") ? "(" + rule + " && !" + DOTS + ")" : rule;
    }

    private static boolean isBefore(HostPathRoute other, HostPathRoute claim) {
        return !other.service().name().equals(claim.service().name())
                && HostPathRoute.CLOSEST_FIRST.compare(other, claim) < 0
                && (claim.covers(other.path()) || other.covers(claim.path()))
                && claim.host().overlaps(other.host());
    }

    private static String text(HostPathRoute claim) {
        String host = claim.host().isWild()
                ? like(claim.host())
                : "Host(`" + claim.host().text() + "`)";
        return claim.path().isEmpty() ? host : host + " && (" + below(claim.path()) + ")";
    }

    /**
     * Returns a Traefik rule for the requests to {@code host} that belong to the host and path of {@code other}. A
     * protected path is matched in every spelling that a backend may read as that path.
     */
    private static String taken(HostPathRoute other, HostPattern host) {
        if (other.path().isEmpty()) {
            return like(other.host());
        }
        String path = other.isProtected() ? spellings(other.path()) : below(other.path());
        return other.host().equals(host) ? path : like(other.host()) + " && (" + path + ")";
    }

    private static String spellings(String path) {
        return "PathRegexp(`(?i)^"
                + ProxyConfigQuoting.regex(HostPathRoute.stem(path)).replace("/", "(/|%2f|;[^/]*)+")
                + (HostPathRoute.isExact(path) ? "(/|%2f|;[^/]*)*$`)" : "(/|%2f|;|$)`)");
    }

    /**
     * Returns a rule for a host that avoids {@code Host}, for use in exclusions. Traefik takes even a negated
     * {@code Host} for the router's own, and drops the TLS options of the router that really has that host.
     */
    public static String like(HostPattern host) {
        return "HostRegexp(`" + host.regex().replace("$", "[.]?$") + "`)";
    }

    private static String below(String path) {
        if (HostPathRoute.isExact(path)) {
            String stem = HostPathRoute.stem(path);
            return (stem.isEmpty() ? "" : "Path(`" + stem + "`) || ") + "Path(`" + stem + "/`)";
        }
        return "Path(`" + path + "`) || PathPrefix(`" + path + "/`)";
    }

    /**
     * Returns the rule for requests whose body is longer than that, or may be. Only these are buffered, since buffering
     * holds their responses back too.
     */
    static String longerThan(long bytes) {
        String digits = Long.toString(bytes);
        StringBuilder more = new StringBuilder("[1-9][0-9]{" + digits.length() + ",}");
        for (int at = 0; at < digits.length(); at++) {
            if (digits.charAt(at) < '9') {
                more.append('|')
                        .append(digits, 0, at)
                        .append('[')
                        .append((char) (digits.charAt(at) + 1))
                        .append("-9][0-9]{")
                        .append(digits.length() - at - 1)
                        .append('}');
            }
        }
        return "HeaderRegexp(`Content-Length`, `^0*(" + more
                + ")$`) || (!HeaderRegexp(`Content-Length`, `.`) && !Method(`GET`) && !Method(`CONNECT`))";
    }
}
