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
 * @param services by name; one that is missing stands alone
 * @param guarded whether somebody else's login is asked at a host
 */
public record TraefikRouters(
        Optional<TraefikVersion> version,
        boolean newRules,
        boolean catchAll,
        Map<ServiceName, OfService> services,
        Predicate<String> guarded) {
    /** Beside nobody, in a Traefik that nothing is known of. */
    public static final TraefikRouters ALONE =
            new TraefikRouters(Optional.empty(), true, true, Map.of(), host -> false);

    public TraefikRouters {
        services = Map.copyOf(services);
    }

    /** How those of one service stand. */
    OfService of(Service service, NodeSettings.Traefik settings) {
        OfService planned = services.get(service.name());
        // Nobody plans for a user's own template, and its logins must hold all the same.
        return planned != null
                ? planned
                : new OfService(
                        true,
                        true,
                        service.middlewares().orElse(List.of()).isEmpty()
                                && settings.middlewares().isEmpty(),
                        0,
                        List.of(),
                        Stream.concat(
                                        settings.middlewares().stream(),
                                        service.middlewares().stream().flatMap(List::stream))
                                .distinct()
                                .toList());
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
     */
    public record OfService(
            boolean open, boolean direct, boolean cached, int priority, List<String> except, List<String> middlewares) {
        static final OfService ALONE = new OfService(true, true, true, 0, List.of(), List.of());

        public OfService {
            except = List.copyOf(except);
            middlewares = List.copyOf(middlewares);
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

        /** The same with another priority. */
        public OfService at(int other) {
            return new OfService(open, direct, cached, other, except, middlewares);
        }
    }
}
