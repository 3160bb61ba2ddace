package org.bolabaden.outrider.features.outputs.render.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.core.config.values.ServiceName;

/**
 * The plan for Outrider's routers beside those that Traefik already has.
 *
 * @param version Traefik's release; empty if it is not known
 * @param newRules whether rules without a syntax of their own are known to be in that of Traefik 3
 * @param catchAll whether Outrider's routers may answer for hosts that no other router takes
 * @param lowestOfUser the lowest priority among the user's routers and the entry points' redirections
 * @param services the plan for each service, by name; a missing service has no user's router beside it
 * @param protectedHosts tells whether a router of the user's protects a host
 * @param directPriority gives the priority of the router for a direct host; 0 for the length of its rule
 * @param entryPoints all entry points, if a router that names none would not listen at all of them; else none
 * @param secureEntryPoints the entry points that serve HTTPS; none if they are taken to be the default ones
 * @param takenNames which of the {@link #OFFERED_MIDDLEWARES} the user's files define or may define, and the names of
 *     their routers and services that a discovered service could have too
 * @param copies for each service whose routers need copies with TLS, the entry point of these
 * @param syntax chooses how the routers spell their hosts
 * @param restrictions the services that not every template may serve
 */
public record RouterCoexistenceRules(
        Optional<TraefikVersion> version,
        boolean newRules,
        boolean catchAll,
        int lowestOfUser,
        Map<ServiceName, OfService> services,
        Predicate<String> protectedHosts,
        ToIntFunction<String> directPriority,
        List<String> entryPoints,
        List<String> secureEntryPoints,
        Set<String> takenNames,
        Map<ServiceName, String> copies,
        HostMatcherSyntaxSelector syntax,
        SiteRestrictions restrictions) {
    /** The priority of a protected path's routers. It is the highest that a Traefik for 32 bits accepts. */
    public static final int ABOVE_LABELS = Integer.MAX_VALUE - 1_000;

    /** The usual priority of routers for host patterns: above the catch-all, and below every router that names a host. */
    public static final int OF_PATTERNS = 2;

    /**
     * The middlewares that Outrider defines for the user's routers, unless the user has one of that name. Its own
     * routers use copies, whose names begin with a colon.
     */
    public static final List<String> OFFERED_MIDDLEWARES = List.of("strip-www", "http-to-https-redirect-simple");

    /** The default plan: the user has no routers, and Traefik's version is unknown. */
    public static final RouterCoexistenceRules ALONE = new RouterCoexistenceRules(
            Optional.empty(),
            true,
            true,
            Integer.MAX_VALUE,
            Map.of(),
            host -> false,
            host -> 0,
            List.of(),
            List.of(),
            Set.of(),
            Map.of(),
            HostMatcherSyntaxSelector.UNKNOWN,
            SiteRestrictions.NONE);

    public RouterCoexistenceRules {
        services = Map.copyOf(services);
        copies = Map.copyOf(copies);
    }

    /** Returns a copy with other restrictions. */
    public RouterCoexistenceRules with(SiteRestrictions others) {
        return new RouterCoexistenceRules(
                version,
                newRules,
                catchAll,
                lowestOfUser,
                services,
                protectedHosts,
                directPriority,
                entryPoints,
                secureEntryPoints,
                takenNames,
                copies,
                syntax,
                others);
    }

    /** Returns the plan for one service's routers. */
    OfService of(Service service, NodeSettings.Traefik traefik) {
        OfService planned = services.get(service.name());
        return planned != null ? planned : unplanned(service, traefik);
    }

    /**
     * Returns the routers of a service that was not planned. The planner does not run for a user's own template, and
     * the service's access control must still hold.
     */
    private static OfService unplanned(Service service, NodeSettings.Traefik traefik) {
        List<String> own = service.middlewares().orElse(List.of());
        List<String> all = Stream.concat(traefik.middlewares().stream(), own.stream())
                .distinct()
                .toList();
        boolean protectsPaths =
                !service.site().reach().paths().isEmpty() && (service.site().isProtected() || !own.isEmpty());
        return new OfService(true, true, all.isEmpty(), protectsPaths ? ABOVE_LABELS : 0, List.of(), all);
    }

    /** Which Traefik router serves a service's wildcard hosts, such as {@code *.example.org}. */
    public enum Patterns {
        /** The wildcard hosts get their own router, with a lower priority than any router for an exact host. */
        OWN_ROUTER,
        /** The wildcard hosts and the exact hosts share one router, which has the low priority of wildcards. */
        WITH_NAMES,
        /** The wildcard hosts get no router, and are not served. */
        REFUSED
    }

    /**
     * The plan for the routers of one service.
     *
     * @param open whether the service gets routers at its host names
     * @param direct whether peers may reach this node's backends by a name of their own
     * @param cached whether static files may be marked for caches
     * @param priority the priority of its routers; 0 for the length of their rules
     * @param except the rules of requests that its routers must leave to others
     * @param middlewares the middlewares that each request passes first
     * @param tlsOptions the entry point's TLS options, which these routers have to repeat; empty if there are none
     * @param patternPriority the priority of its router for wildcard hosts
     */
    public record OfService(
            boolean open,
            boolean direct,
            boolean cached,
            int priority,
            List<String> except,
            List<String> middlewares,
            String tlsOptions,
            Patterns patterns,
            int patternPriority) {
        static final OfService ALONE = new OfService(true, true, true, 0, List.of(), List.of());

        public OfService {
            except = List.copyOf(except);
            middlewares = List.copyOf(middlewares);
        }

        /**
         * Creates the router plan of a service with the defaults: no TLS options copied from the entry point, and a
         * separate router for wildcard hosts.
         */
        public OfService(
                boolean open,
                boolean direct,
                boolean cached,
                int priority,
                List<String> except,
                List<String> middlewares) {
            this(open, direct, cached, priority, except, middlewares, "", Patterns.OWN_ROUTER, OF_PATTERNS);
        }

        /** Returns the Traefik rule that matches any of these hosts, minus the requests left to other routers. */
        public String rule(List<String> hosts) {
            return rule(hosts.stream().map(host -> "Host(`" + host + "`)").collect(Collectors.joining(" || ")));
        }

        /** Returns the given Traefik rule, narrowed to exclude the requests that are left to other routers. */
        public String rule(String all) {
            return except.isEmpty()
                    ? all
                    : "(" + all + ")"
                            + except.stream().map(rule -> " && !(" + rule + ")").collect(Collectors.joining());
        }

        /** Returns a copy with the given TLS options and the given choice of router for wildcard hosts. */
        public OfService with(String options, Patterns form) {
            return new OfService(open, direct, cached, priority, except, middlewares, options, form, patternPriority);
        }

        /** Returns a copy with other priorities, and without the router for peers unless that is to be kept. */
        public OfService ranked(int ofNames, int ofPatterns, boolean keepsDirect) {
            return new OfService(
                    open,
                    direct && keepsDirect,
                    cached,
                    ofNames,
                    except,
                    middlewares,
                    tlsOptions,
                    patterns,
                    ofPatterns);
        }
    }

    boolean checksTlsOptionsByRouter(NodeSettings.Traefik traefik) {
        return traefik.version()
                .or(() -> version)
                .filter(TraefikVersion::checksTlsOptionsByRouter)
                .isPresent();
    }
}
