package org.bolabaden.outrider.render;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.Service;
import org.bolabaden.outrider.registry.ServiceName;
import org.bolabaden.outrider.registry.TraefikVersion;

/**
 * How our routers stand beside those that Traefik has already, and for which Traefik they are.
 *
 * @param version its release; empty: not known
 * @param newRules whether rules without a syntax of their own are known to be in that of Traefik 3
 * @param catchAll whether ours may answer for hosts that nobody serves
 * @param lowestOfUser the lowest priority among the user's routers
 * @param services by name; one that is missing stands alone
 * @param guarded whether somebody else's login is asked at a host
 * @param entryPoints all that Traefik has, if a router that names none would not listen at all of them; else none
 */
public record TraefikRouters(
        Optional<TraefikVersion> version,
        boolean newRules,
        boolean catchAll,
        int lowestOfUser,
        Map<ServiceName, OfService> services,
        Predicate<String> guarded,
        List<String> entryPoints) {
    /** The priority of a guarded path's routers. It is the highest that a Traefik for 32 bits accepts. */
    public static final int ABOVE_LABELS = Integer.MAX_VALUE - 1_000;

    /** Beside nobody, in a Traefik that nothing is known of. */
    public static final TraefikRouters ALONE =
            new TraefikRouters(Optional.empty(), true, true, Integer.MAX_VALUE, Map.of(), host -> false, List.of());

    public TraefikRouters {
        services = Map.copyOf(services);
    }

    /** How those of one service stand. */
    OfService of(Service service, NodeSettings.Traefik settings) {
        OfService planned = services.get(service.name());
        return planned != null ? planned : unplanned(service, settings);
    }

    /** The planner does not run for a user's own template, and its logins must hold all the same. */
    private static OfService unplanned(Service service, NodeSettings.Traefik settings) {
        List<String> own = service.middlewares().orElse(List.of());
        List<String> all = Stream.concat(settings.middlewares().stream(), own.stream())
                .distinct()
                .toList();
        boolean guardsPaths =
                !service.site().reach().paths().isEmpty() && (service.site().isGuarded() || !own.isEmpty());
        return new OfService(true, true, all.isEmpty(), guardsPaths ? ABOVE_LABELS : 0, List.of(), all);
    }

    /** Which router takes the hosts that match a service's patterns. */
    public enum Patterns {
        /** One of their own, below every router that names a host. */
        OWN_ROUTER,
        /** The router of the service's names, which then has that low priority too. */
        WITH_NAMES,
        /** No router: these hosts are not served. */
        REFUSED
    }

    /**
     * The routers of one service.
     *
     * @param open whether it gets any at its host names
     * @param direct whether peers may reach this node's backends by a name of their own
     * @param cached whether what is static may be marked for caches
     * @param priority of its routers; 0: what Traefik makes of their rules
     * @param except rules of requests that are not ours
     * @param middlewares what each request passes first
     * @param tlsOptions the entry point's TLS options, which these routers have to repeat; empty: there are none
     */
    public record OfService(
            boolean open,
            boolean direct,
            boolean cached,
            int priority,
            List<String> except,
            List<String> middlewares,
            String tlsOptions,
            Patterns patterns) {
        static final OfService ALONE = new OfService(true, true, true, 0, List.of(), List.of());

        public OfService {
            except = List.copyOf(except);
            middlewares = List.copyOf(middlewares);
        }

        /** Without TLS options of the entry point, and with a router of their own for patterns. */
        public OfService(
                boolean open,
                boolean direct,
                boolean cached,
                int priority,
                List<String> except,
                List<String> middlewares) {
            this(open, direct, cached, priority, except, middlewares, "", Patterns.OWN_ROUTER);
        }

        /** The rule of the routers at these hosts. */
        public String rule(List<String> hosts) {
            return rule(hosts.stream().map(host -> "Host(`" + host + "`)").collect(Collectors.joining(" || ")));
        }

        /** That rule, without what is not ours. */
        public String rule(String all) {
            return except.isEmpty()
                    ? all
                    : "(" + all + ")"
                            + except.stream().map(rule -> " && !(" + rule + ")").collect(Collectors.joining());
        }

        /** The same with these TLS options and that router for its patterns. */
        public OfService with(String options, Patterns way) {
            return new OfService(open, direct, cached, priority, except, middlewares, options, way);
        }
    }
}
